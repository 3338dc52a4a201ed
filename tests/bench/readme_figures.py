#!/usr/bin/env python3
"""Checks that the README's table has the figures of docs/measurements. --write renews the table."""
import re
import sys
from pathlib import Path
from typing import NamedTuple

TOP = Path(__file__).resolve().parents[2]
TABLE = re.compile(r"^\| what \| Systole \|.*\n(\|.*\n)*", re.M)


class Cell(NamedTuple):
    row: tuple[str, ...]  # the first cells
    column: str


class Figure(NamedTuple):
    title: str
    page: str  # with an anchor
    subject: str  # the first cell of the table's head
    ours: Cell
    theirs: Cell
    unit: str = "s"


def beside(*row: str) -> tuple[Cell, Cell]:
    """The cells of a table that has a column for each manager."""
    return Cell(row, "systole"), Cell(row, "pacemaker")


POSTGRESQL, REDIS = ("PostgreSQL (`pgsql`), synchronous replication",
                     "Redis (`redis`), replication with `WAIT`")
FIGURES = [
    Figure("PostgreSQL's node loses its power; token of 5 s", "failover.md#real-services",
           "loss of power", *beside(POSTGRESQL)),
    Figure("nginx's node loses its power; token of 5 s", "failover.md#real-services",
           "loss of power", *beside("nginx behind `IPaddr2`")),
    Figure("PostgreSQL's node loses its cable; token of 1 s", "failover.md#real-services",
           "cut cable", *beside(POSTGRESQL)),
    Figure("Redis's node loses its cable; token of 1 s", "failover.md#real-services",
           "cut cable", *beside(REDIS)),
    Figure("a crashed nginx answers again; monitor every 30 s, `monitor-on-evidence`",
           "failover.md#a-crashed-service", "crashed service", *beside("nginx as a unit")),
    Figure("a failed service runs again while another one needs 60 s to start",
           "failover.md#beside-a-slow-operation", "fault", *beside("a monitor fails", "a start")),
    Figure("600 new resources run", "scale.md#many-resources", "stack",
           Cell(("systole", "600"), "load, s"), Cell(("pacemaker", "600"), "load, s")),
    Figure("`crm_simulate` for 20 resources", "cost.md#crm_simulate", "cluster",
           *beside("3 nodes, 20 resources")),
    Figure("memory of an idle node", "cost.md#an-idle-node", "idle node",
           *beside("other node, proportional memory (MB)"), "MB"),
]


def find(page: str, subject: str, cell: Cell) -> str | None:
    """The text of a cell. The case of the column's head does not count."""
    for table in re.findall(r"(?:^\|.*\n)+", page, re.M):
        head, *rows = ([text.strip() for text in line.strip("|").split("|")]
                       for line in table.splitlines())
        for row in rows:
            if head[0] == subject and tuple(row[:len(cell.row)]) == cell.row:
                return dict(zip(map(str.lower, head), row)).get(cell.column)
    return None


def median(folder: Path, figure: Figure, cell: Cell) -> str:
    page = (folder / figure.page.partition("#")[0]).read_text(encoding="utf-8")
    text = find(page, figure.subject, cell)
    if text is None:
        raise SystemExit(f"{figure.page} has no column '{cell.column}' in a row"
                         f" '{' | '.join(cell.row)}', which the README shows")
    number = re.match(r"\**([\d.]+)", text)
    return f"{number[1]} {figure.unit}" if number else "not measured"


def table(folder: Path) -> str:
    return "| what | Systole | Pacemaker 3.0 |\n| --- | --- | --- |\n" + "".join(
        f"| [{figure.title}](docs/measurements/{figure.page}) |"
        f" {median(folder, figure, figure.ours)} | {median(folder, figure, figure.theirs)} |\n"
        for figure in FIGURES)


def main(top: Path, write: bool) -> int:
    readme = top / "README.md"
    text = readme.read_text(encoding="utf-8")
    if not TABLE.search(text):
        raise SystemExit("README.md has no table of figures")
    renewed = TABLE.sub(lambda _: table(top / "docs/measurements"), text)
    if write:
        readme.write_text(renewed, encoding="utf-8")
    elif renewed != text:
        print("the README's figures differ from docs/measurements;"
              " run tests/bench/readme_figures.py --write")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(TOP, sys.argv[1:] == ["--write"]))
