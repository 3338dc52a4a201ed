"""A list of expected differences from Pacemaker: each case by name, with its exact difference.

The file has a paragraph per reason, whose first line is its title. A case is a line with two blanks
before its name. The lines of its difference follow, each with four blanks before it.
"""
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

CASE, LINE = "  ", "    "

Found = Mapping[str, Sequence[str]]  # per case that ran, its difference; empty if there is none


@dataclass
class Expected:
    reason: str
    lines: list[str] = field(default_factory=list)


def read(text: str) -> dict[str, Expected]:
    listed: dict[str, Expected] = {}
    for paragraph in text.split("\n\n"):
        title, *lines = paragraph.strip("\n").split("\n")
        for line in lines:
            if line.startswith(LINE):
                listed[next(reversed(listed))].lines.append(line.strip())
            elif line.startswith(CASE):
                if line.strip() in listed:
                    raise ValueError(f"{line.strip()} is listed twice")
                listed[line.strip()] = Expected(title)
    return listed


def objections(found: Found, listed: Mapping[str, Expected]) -> dict[str, str]:
    """The cases that contradict the list."""
    wrong = {}
    for case, lines in found.items():
        if case not in listed:
            if lines:
                wrong[case] = "differs, and is not listed"
        elif not lines:
            wrong[case] = "is listed, and is equal"
        elif list(lines) != listed[case].lines:
            wrong[case] = "has another difference than the listed one"
    return wrong


def rewritten(text: str, found: Found) -> str:
    """The list with the present differences of its cases. No case is added or removed."""
    lines, case = [], ""
    for line in text.splitlines():
        if line.startswith(LINE):
            lines += [] if case in found else [line]
        elif line.startswith(CASE):
            case = line.strip()
            lines += [line, *(LINE + each for each in found.get(case, []))]
        else:
            lines.append(line)
    return "".join(f"{line}\n" for line in lines)


def judge(found: Found, file: Path, write: bool) -> int:
    """Prints the result, and returns the exit status."""
    if write:
        file.write_text(rewritten(file.read_text(encoding="utf-8"), found), encoding="utf-8")
    listed = read(file.read_text(encoding="utf-8"))
    wrong = objections(found, listed)
    for case, objection in wrong.items():
        print(f"FAILED: {case} {objection}", *(LINE + line for line in found[case]), sep="\n")
    explained = Counter(listed[case].reason for case in found.keys() & listed.keys() - wrong.keys())
    for reason, count in sorted(explained.items(), key=lambda each: (-each[1], each[0])):
        print(f"{count:5} {reason}")
    print(f"{len(found)} cases: {len(found) - explained.total() - len(wrong)} equal,"
          f" {explained.total()} with the difference of {file.name}, {len(wrong)} against the list")
    return int(bool(wrong) or not found)
