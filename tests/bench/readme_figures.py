#!/usr/bin/env python3
"""Checks that the README's table has the figures of docs/measurements. --write renews the table."""
import re
import sys
from pathlib import Path
from typing import NamedTuple

TOP = Path(__file__).resolve().parents[2]
TABLE = re.compile(r"^\| what \| Systole \|.*\n(\|.*\n)*", re.M)


class Figure(NamedTuple):
    title: str
    page: str
    row: str  # the first cell
    unit: str


FIGURES = [
    Figure("from the crash of nginx until it answers, with a monitor every 30 s", "crashes.md",
           "nginx as a unit", "s"),
    Figure("from the loss of a node until its service runs elsewhere", "cluster.md",
           "node killed until its resource runs elsewhere", "s"),
    Figure("the same if the node was the coordinator", "cluster.md",
           "the same, the DC killed", "s"),
    Figure("memory of an idle node", "cluster.md",
           "idle other node, proportional memory (MB)", "MB"),
    Figure("CPU time of a plan for 1,000 running resources on 32 nodes", "scheduler.md",
           "32 x 1000 running", "s"),
]
# The names that the pages give to the two columns.
COLUMNS = (("systole", "ours, s"), ("pacemaker", "the peer, s"))


def find_row(page: str, first_cell: str) -> dict[str, str]:
    """The cells of a row by the heads of their columns. Empty if no table has the row."""
    for table in re.findall(r"(?:^\|.*\n)+", page, re.M):
        head, *rows = ([cell.strip() for cell in line.strip("|").split("|")]
                       for line in table.splitlines())
        for row in rows:
            if row[0] == first_cell:
                return dict(zip(head, row))
    return {}


def table(folder: Path) -> str:
    lines = ["| what | Systole | Pacemaker 2.1.5 |", "| --- | --- | --- |"]
    for figure in FIGURES:
        row = find_row((folder / figure.page).read_text(encoding="utf-8"), figure.row)
        if not row:
            raise SystemExit(f"{figure.page} has no row '{figure.row}', which the README shows")
        cells = ("".join(row.get(name, "") for name in names) for names in COLUMNS)
        medians = (re.match(r"\**([\d.]+)", cell) for cell in cells)
        shown = (f"{median[1]} {figure.unit}" if median else "not measured" for median in medians)
        lines.append(f"| [{figure.title}](docs/measurements/{figure.page}) | {' | '.join(shown)} |")
    return "\n".join(lines) + "\n"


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
