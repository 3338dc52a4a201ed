"""Finds the options of Pacemaker's commands, and the variables, that scripts use.

The scripts are shell, Perl, Python and Ruby, and none of them is run. So this reads words and not
syntax: a call is a command's name, or a variable that holds it, and the options up to its end.
"""
import re
from collections.abc import Collection, Iterator, Mapping
from pathlib import Path

SCRIPT_SUFFIXES = {"", ".sh", ".py", ".pm", ".rb"}
NO_SCRIPTS = re.compile(r"/(doc|man|locale|tests?|public|vendor)/")
COMMENT = re.compile(r"^\s*#.*$", re.M)
# A shell line goes on after a backslash; a list of words goes on after a comma.
CONTINUATION = re.compile(r"\\\n|(?<=[,.+\[])\s*\n")
CALL_END = re.compile(r"[|;&<>`\n]|\$\(|\s#|\](?=\s*[,)\n])|\"\) [a-z]")
OPTION = re.compile(r"""(?<![^\s"'(])(--[a-z][a-z0-9_-]*|-[A-Za-z$][A-Za-z0-9]*)(?![\w%{])""")
VARIABLE = r"(?:OCF|HA|PCMK|CRM)_\w*[A-Za-z0-9]"
READ = re.compile(rf"""(?:\$\{{?|ENV[{{\[]["']?|environ(?:\.get\(|\[)["']|getenv\(["'])"""
                  rf"""({VARIABLE})""")
ASSIGNED = re.compile(rf"""(?:^|[\s;(]|: "?\$\{{)({VARIABLE}):?=""", re.M)


def scripts(folder: Path) -> dict[Path, str]:
    """The text of each script below the folder, without comment lines."""
    found = {}
    for path in sorted(folder.rglob("*")):
        if (path.is_file() and not path.is_symlink() and path.suffix in SCRIPT_SUFFIXES
                and not NO_SCRIPTS.search(path.as_posix()[len(folder.as_posix()):])):
            content = path.read_bytes()
            if b"\0" not in content:
                found[path] = COMMENT.sub("", content.decode(errors="replace"))
    return found


def holders(text: str, commands: Collection[str]) -> dict[str, str]:
    """The variables to which the text gives a command, with that command."""
    names = "|".join(commands)
    return dict(re.findall(rf"""(\w+)\s*:?=\s*["']?(?:[\w/${{}}]*/)?({names})\b""", text))


def options(text: str, commands: Collection[str],
            variables: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Each command with each option word of its calls, such as -VVV."""
    text = CONTINUATION.sub(" ", text)
    callers = {name: name for name in commands} | dict(variables)
    held = "|".join(variables) or "(?!)"
    named = "|".join(commands)
    calls = list(re.finditer(rf"(?<![\w.-])({named})(?![\w.-])|\$\{{?({held})\b", text))
    for call, following in zip(calls, [*(call.start() for call in calls[1:]), len(text)]):
        words = CALL_END.split(text[call.end():following], maxsplit=1)[0]
        for option in OPTION.findall(words):
            yield callers[call[1] or call[2]], option


def read_variables(text: str) -> set[str]:
    return set(READ.findall(text))


def assigned_variables(text: str) -> set[str]:
    return set(ASSIGNED.findall(text))
