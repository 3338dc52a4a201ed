#!/usr/bin/env python3
"""Lists the commands, subcommands and options of an image, from their help texts.

With --kept it compares them with the lists of releases, and fails if a line is gone. A line is a
command with its arguments, or with one spelling of one option:

    systole fence NODE
    crm_simulate --xml-file=FILE
    crm_simulate -x FILE
"""
import argparse
import collections.abc
import concurrent.futures
import pathlib
import re
import subprocess
import sys

AT_ONCE = 2
SECONDS = 300
# These have no help: they do their work at once.
NO_HELP = {"systole-archive", "systole completion", "systole version"}
OPTION = re.compile(r"^ +(?:(-[^\s,-]),? ?)?(--[\w-]+)?(?:[= ](\S+))?(?: {2,}|$)")
COMMAND = re.compile(r"^ {2}([a-z][a-z-]*(?: [a-z][a-z-]*)?)"
                     r"((?: [^a-z\s]\S*| on NODE| \|)*)(?: {2,}|$| [A-Z])")


def help_text(tool: pathlib.Path, *arguments: str) -> str:
    done = subprocess.run([tool, *arguments], capture_output=True, text=True,
                          stdin=subprocess.DEVNULL, timeout=SECONDS)
    if done.returncode:
        raise SystemExit(f"{tool.name} {' '.join(arguments)} ended with {done.returncode}:"
                         f" {done.stderr.strip()[:200]}")
    return done.stdout or done.stderr


def options(name: str, text: str) -> collections.abc.Iterator[str]:
    """A line for each spelling of each option in a help text."""
    for line in text.splitlines():
        found = OPTION.match(line)
        if not found:
            continue
        short, long, value = found.groups()
        if short:
            yield f"{name} {short}" + (f" {value}" if value else "")
        if long:
            yield f"{name} {long}" + (f"={value}" if value else "")


def subcommands(text: str) -> dict[str, str]:
    """The commands in the overview of systole, each with its arguments."""
    lines = (line for line in text.splitlines() if not line.startswith("   "))
    return {found[1]: found[2].strip() for line in lines if (found := COMMAND.match(line))}


def surface(image: pathlib.Path) -> list[str]:
    tools = {file.name: file for file in (image / "bin").iterdir() if file.suffix != ".sh"}
    lines = set(tools)
    helps = [(name, tool, ["--help"]) for name, tool in tools.items() if name not in NO_HELP]
    for command, arguments in subcommands(help_text(tools["systole"], "--help")).items():
        lines.add(f"systole {command} {arguments}".strip())
        if f"systole {command}" not in NO_HELP:
            helps.append((f"systole {command}", tools["systole"], ["help", *command.split()]))
    roles = re.search(r"ROLE is one of ([\w, ]+)\.", help_text(tools["systoled"], "--help"))
    lines.update(f"systoled {role}" for role in (roles[1].split(", ") if roles else []))
    with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        texts = pool.map(lambda item: help_text(item[1], *item[2]), helps)
        for (name, _, _), text in zip(helps, texts):
            lines.update(options(name, text))
    return sorted(lines)


def main() -> int:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--image", required=True, type=pathlib.Path)
    parser.add_argument("--kept", type=pathlib.Path, nargs="+")
    arguments = parser.parse_args()
    lines = surface(arguments.image)
    if not arguments.kept:
        print(*lines, sep="\n")
        return 0
    status = 0
    for file in arguments.kept:
        kept = set(file.read_text(encoding="utf-8").splitlines())
        gone = sorted(kept - set(lines))
        print(*(f"FAILS gone: {line}" for line in gone),
              f"{file.name}: {len(kept)} lines, {len(gone)} gone", sep="\n")
        status |= bool(gone)
    return status


if __name__ == "__main__":
    sys.exit(main())
