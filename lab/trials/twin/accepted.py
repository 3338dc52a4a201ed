"""Reads differences.txt, the list of the differences that have a reason."""
import re
from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import NamedTuple

LIST = Path(__file__).with_name("differences.txt")
VERSIONS = ("2.1", "3.0")  # of the Pacemaker in Debian 12 and 13
HEAD = re.compile(r"\[([a-z-]+)\] Pacemaker (.+)")
CAUSE = "cause: "


class Entry(NamedTuple):
    name: str
    versions: Sequence[str]
    patterns: Sequence[re.Pattern[str]]  # each accepts the differences that it matches as a whole
    causes: Sequence[re.Pattern[str]]  # searched in the differences that no other entry accepts
    reason: str

    def accepts(self, difference: str) -> bool:
        return any(pattern.fullmatch(difference) for pattern in self.patterns)


@cache
def entries(version: str) -> list[Entry]:
    if version not in VERSIONS:
        raise ValueError(f"{LIST.name} is for Pacemaker {' and '.join(VERSIONS)}, not {version}")
    return [entry for entry in parse(LIST.read_text(encoding="utf-8")) if version in entry.versions]


def parse(text: str) -> list[Entry]:
    paragraphs = ([line for line in paragraph.splitlines() if not line.startswith("#")]
                  for paragraph in text.split("\n\n"))
    found = [parse_entry(*lines) for lines in paragraphs if lines]
    if len({entry.name for entry in found}) < len(found):
        raise ValueError("two entries have one name")
    return found


def parse_entry(first: str, *lines: str) -> Entry:
    head = HEAD.fullmatch(first)
    if not head or not {*head[2].split(", ")} <= {*VERSIONS}:
        raise ValueError(f"an entry begins like '[name] Pacemaker {', '.join(VERSIONS)}': {first}")
    margin = [line for line in lines if not line.startswith(" ")]
    reason = " ".join(line.strip() for line in lines[len(margin):])
    if not margin or not reason or margin != list(lines[:len(margin)]):
        raise ValueError(f"{head[1]} needs expressions, and then an indented reason")
    causes = [re.compile(line.removeprefix(CAUSE)) for line in margin if line.startswith(CAUSE)]
    if any("resource" not in cause.groupindex for cause in causes):
        raise ValueError(f"a cause of {head[1]} has no group (?P<resource>...)")
    patterns = [re.compile(line) for line in margin if not line.startswith(CAUSE)]
    return Entry(head[1], head[2].split(", "), patterns, causes, reason)
