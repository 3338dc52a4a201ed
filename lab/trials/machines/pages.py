"""Runs the commands of a page of the manual.

The first line of each `sh` block names the machines that run it. A `text` block is the output of
the command before it. That command is repeated until it prints these lines, so they must show a
state that lasts.
"""
import re
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Protocol

from harness.commands import COMMAND_SECONDS, TOP, call, say
from harness.waiting import Failure, comes_true

SOURCES = "the machine with the sources"
EXPECTED_SECONDS = 600  # a boot and the recovery of a database take long on a busy machine


class Place(Protocol):
    """A machine that a block can name."""

    @property
    def name(self) -> str: ...

    def run(self, command: str) -> str:
        """The output of a shell script. Fails unless it succeeds."""


@dataclass(frozen=True)
class Block:
    """A command of a page, with where it runs and the lines that it prints in the end."""

    source: str
    place: str
    command: str
    expected: tuple[str, ...]
    section: str = ""


def read_blocks(page: Path) -> list[Block]:
    text = page.read_text(encoding="utf-8")
    blocks: list[Block] = []
    for match in re.finditer(r"^```(\w*)\n(.*?)^```$", text, re.MULTILINE | re.DOTALL):
        kind, body = match.groups()
        source = f"{page.relative_to(TOP)}:{text.count(chr(10), 0, match.start()) + 1}"
        place = re.match(r"# on (.+)\n", body)
        if kind == "sh" and place:
            headings = re.findall(r"^## (.+)", text[:match.start()], re.MULTILINE)
            blocks.append(Block(source, place[1], body, (), headings[-1] if headings else ""))
        elif kind == "text" and blocks and not blocks[-1].expected:
            blocks.append(replace(blocks.pop(), expected=tuple(body.splitlines())))
        else:
            raise Failure(f"{source}: a block is `sh` with `# on PLACE`, or `text` after one")
    return blocks


def read_table(page: Path) -> list[tuple[str, str, str]]:
    """The rows that have a node's name, its address, and that of its power switch."""
    row = r"^\| `(\w+)` \| `([\d.]+)` \| `([\d.]+)` \|$"
    return re.findall(row, page.read_text(encoding="utf-8"), re.MULTILINE)


def missing_lines(expected: Sequence[str], output: str) -> list[str]:
    """The expected lines that no line contains; `...` stands for anything, a space for several."""
    lines = [" ".join(line.split()) for line in output.splitlines()]

    def is_there(line: str) -> bool:
        pattern = re.escape(" ".join(line.split())).replace(r"\.\.\.", ".*")
        return any(re.search(pattern, found) for found in lines)

    return [line for line in expected if not is_there(line)]


def follow(block: Block, nodes: Sequence[Place]) -> None:
    """Runs a block on the nodes that it names, until it prints what the page shows."""
    words = re.findall(r"\w+", block.place)
    chosen = [node for node in nodes if node.name in words or block.place == "every node"]
    if not chosen:
        raise Failure(f"there is no '{block.place}'")
    outputs: list[str] = []

    def run(node: Place) -> str:
        try:
            return node.run(block.command)
        except Failure as e:
            if not block.expected:
                raise
            return str(e)

    def missing() -> list[str]:
        return [line for output in outputs for line in missing_lines(block.expected, output)]

    def prints_all() -> bool:
        with ThreadPoolExecutor() as pool:
            outputs[:] = pool.map(run, chosen)
        return not missing()

    if not comes_true(prints_all, EXPECTED_SECONDS, 0.2):
        raise Failure("\n".join(["it did not print:", *missing(), "but:", *outputs]))


def run_blocks(blocks: Sequence[Block], nodes: Sequence[Place]) -> None:
    for block in blocks:
        begin = time.monotonic()
        try:
            if block.place == SOURCES:
                call("bash", "-ec", block.command, seconds=3 * COMMAND_SECONDS)
            else:
                follow(block, nodes)
        except Failure as e:
            raise Failure(f"{block.source} does not work as written:\n{block.command}\n{e}") from e
        summary = block.command.splitlines()[1][:60]
        say(f"{time.monotonic() - begin:6.1f} s  {block.source}, {block.place}: {summary}")


def debian_packages(package: Path, blocks: Sequence[Block]) -> str:
    """What our package needs and what the page installs, in the form of a package's Depends."""
    commands = "\n".join(block.command for block in blocks)
    words = " ".join(re.findall(r"^apt-get install (.*)", commands, re.MULTILINE)).split()
    names = [word for word in words if re.fullmatch(r"[a-z0-9][a-z0-9.+-]+", word)]
    return ", ".join([call("dpkg-deb", "-f", str(package), "Depends").strip(), *names])
