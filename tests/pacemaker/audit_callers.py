#!/usr/bin/env python3
"""Checks that an image has the options and variables that Pacemaker's callers use.

The callers are the scripts of unpacked packages. The options that Pacemaker's own commands list in
their help are checked too. Whatever is missing needs a reason in caller-differences.txt.
"""
import argparse
import re
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from fnmatch import fnmatchcase
from pathlib import Path

import caller_scan

HELP_SECONDS = 60
NOT_PACEMAKERS = ("systole", "dlm_stonith")
HELP_LINE = re.compile(r"^ +(?:(-[^\s-]),? )?(--[\w-]+)?(\[?=| [A-Z]{2})?", re.M)
REASONS = Path(__file__).with_name("caller-differences.txt")

Options = dict[str, bool]  # whether each takes a value
Gap = tuple[str, str]  # what is missing, and who uses it


def listed_options(program: Path) -> Options:
    """Pacemaker's scripts know only --help, and crm_master lists no options there."""
    for request in ("--help-all", "--help"):
        answer = subprocess.run([program, request], capture_output=True, text=True, check=False,
                                stdin=subprocess.DEVNULL, timeout=HELP_SECONDS)
        if answer.returncode == 0:
            return {name: bool(value) for *names, value in HELP_LINE.findall(answer.stdout)
                    for name in names if name}
    sys.exit(f"{program} has no help: {answer.stderr}")


def unknown(word: str, known: Options) -> str | None:
    """The first option of a word that is not known. A letter with a value ends the word."""
    if word.startswith("--"):
        return None if word in known else word
    for letter in word[1:]:
        if known.get(f"-{letter}", True):
            return None if f"-{letter}" in known else f"-{letter}"
    return None


def gaps_in_calls(scripts: dict[Path, str], ours: dict[str, Options]) -> Iterator[Gap]:
    """A script also knows the variables of the libraries, which have a dot or 'ocf' in front."""
    shared: dict[str, str] = {}
    for path, text in scripts.items():
        if path.name.lower().lstrip(".").startswith("ocf"):
            shared |= caller_scan.holders(text, ours)
    for path, text in scripts.items():
        variables = shared | caller_scan.holders(text, ours)
        for command, word in caller_scan.options(text, ours, variables):
            if option := unknown(word, ours[command]):
                yield f"{command} {option}", path.name


def gaps_in_help(folder: Path, ours: dict[str, Options]) -> Iterator[Gap]:
    for command, known in ours.items():
        for option in listed_options(folder / command).keys() - known.keys():
            yield f"{command} {option}", "Pacemaker's help"


def gaps_in_variables(scripts: dict[Path, str], image: Path) -> Iterator[Gap]:
    """Systole has a variable if its classes have the name. Scripts set many for themselves."""
    classes = b""
    for jar in sorted((image / "lib").glob("systole-*.jar")):
        with zipfile.ZipFile(jar) as archive:
            classes += b"".join(map(archive.read, archive.namelist()))
    ours = set(re.findall(caller_scan.VARIABLE, classes.decode("latin-1")))
    theirs = set().union(*map(caller_scan.assigned_variables, scripts.values()))
    for path, text in scripts.items():
        for name in caller_scan.read_variables(text) - ours - theirs:
            yield name, path.name


def patterns(version: str) -> list[str]:
    """The indented lines of the file. One that begins like "3.0: " holds for that version only."""
    lines = [line.strip().rpartition(": ")
             for line in REASONS.read_text(encoding="utf-8").splitlines() if line.startswith(" ")]
    return [word for only, _, words in lines if only in ("", version) for word in words.split(", ")]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--image", type=Path, required=True)
    parser.add_argument("--callers", type=Path, required=True, help="the unpacked packages")
    parser.add_argument("--pacemaker", type=Path, default=Path("/usr/sbin"), help="its commands")
    parser.add_argument("--version", required=True, help="of that Pacemaker, such as 3.0")
    given = parser.parse_args()
    programs = [path for path in sorted((given.image / "bin").iterdir())
                if not path.name.startswith(NOT_PACEMAKERS)]
    with ThreadPoolExecutor(2) as pool:
        ours = dict(zip((path.name for path in programs), pool.map(listed_options, programs)))
    scripts = caller_scan.scripts(given.callers)
    users: dict[str, set[str]] = {}
    for gap, user in [*gaps_in_calls(scripts, ours), *gaps_in_help(given.pacemaker, ours),
                      *gaps_in_variables(scripts, given.image)]:
        users.setdefault(gap, set()).add(user)
    listed = patterns(given.version)
    open_gaps = [gap for gap in sorted(users) if not any(fnmatchcase(gap, p) for p in listed)]
    outdated = [p for p in listed if not any(fnmatchcase(gap, p) for gap in users)]
    for gap in open_gaps:
        print(f"{gap} is missing; used by {', '.join(sorted(users[gap])[:4])}")
    for pattern in outdated:
        print(f"{pattern} is not missing; remove it from {REASONS.name}")
    print(f"{len(scripts)} scripts and {len(ours)} commands: {len(open_gaps)} unlisted gaps")
    return int(bool(open_gaps or outdated or not scripts))


if __name__ == "__main__":
    sys.exit(main())
