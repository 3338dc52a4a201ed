"""Reads a `.case` file. README.md describes the format."""
import bz2
import gzip
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

REPEATED = re.compile(r"^\{(\d+)\.\.(\d+)\} ?(.*)$")
ENCODINGS = ("latin-1", "utf-8-sig", "utf-16")
PACKERS: dict[str, Callable[[bytes], bytes]] = {"gzip": gzip.compress, "bz2": bz2.compress}
CHECKS = ("status", "under", "has", "lacks", "order", "value", "seconds", "megabytes")
DEFAULT_SECONDS = 30
TAGS = ("quick", "slow", "lab")


@dataclass
class Command:
    line: str
    checks: list[tuple[str, str]] = field(default_factory=list)

    def processor_seconds(self) -> float:
        return float(dict(self.checks).get("seconds", DEFAULT_SECONDS))


@dataclass
class Case:
    name: str
    tag: str = "quick"
    commands: list[Command] = field(default_factory=list)
    files: dict[str, bytes] = field(default_factory=dict)


def expand(lines: list[str]) -> str:
    """The text of a file, with its repeated lines written out."""
    made = []
    for line in lines:
        if repeated := REPEATED.match(line):
            made += [repeated[3].replace("{i}", str(i)).replace("{i-1}", str(i - 1))
                     for i in range(int(repeated[1]), int(repeated[2]) + 1)]
        else:
            made.append(line)
    return "\n".join(made) + "\n"


def encode(text: str, ways: list[str]) -> bytes:
    if "crlf" in ways:
        text = text.replace("\n", "\r\n")
    data = text.encode(next((way for way in ways if way in ENCODINGS), "utf-8"))
    for way in ways:
        if way in PACKERS:
            data = PACKERS[way](data)
    return data


def read_case(path: Path, name: str) -> Case:
    head, *files = re.split(r"^--- ", path.read_text(encoding="utf-8"), flags=re.M)
    case = Case(name)
    for line in head.splitlines():
        if not line.strip() or line.startswith("#"):
            continue
        word, _, text = line.partition(":")
        if word == "run":
            case.commands.append(Command(text.strip()))
        elif word in CHECKS and case.commands:
            case.commands[-1].checks.append((word, text.strip()))
        elif word == "tag" and text.strip() in TAGS:
            case.tag = text.strip()
        elif word not in ("right", "why"):
            raise SystemExit(f"{path}: not a line of a case: {line}")
    for file in files:
        title, *lines = file.rstrip("\n").split("\n")
        file_name, *ways = title.split()
        if unknown := set(ways) - {"crlf", *ENCODINGS, *PACKERS}:
            raise SystemExit(f"{path}: not a way to store a file: {', '.join(unknown)}")
        case.files[file_name] = encode(expand(lines), ways)
    return case
