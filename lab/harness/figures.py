"""Figures and tables for the pages of docs/measurements.

    python3 -m harness.figures [PAGES]      publishes the tables of its standard input
"""
import re
import statistics
import sys
from collections.abc import Sequence
from pathlib import Path

TABLE = re.compile(r"(?:^\|.*\n)+", re.M)


def ranged(median: float, least: float, most: float, digits: int) -> str:
    return f"**{median:.{digits}f}** ({least:.{digits}f} to {most:.{digits}f})"


def spread(values: Sequence[float], digits: int) -> str:
    """The median, with the least and the greatest value."""
    return ranged(statistics.median(values), min(values), max(values), digits)


def table(head: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    lines = (" | ".join(row) for row in (head, ["---"] * len(head), *rows))
    return "".join(re.sub(" +", " ", f"| {line} |\n") for line in lines)


def subject(text: str) -> str:
    """The first cell of a table's head. No two tables of the pages have the same one."""
    return text.split("|")[1].strip()


def publish(text: str, pages: Path | None) -> None:
    """Prints a text. Its tables replace those with the same subject on a page, or in a folder."""
    print(text, end="", flush=True)
    if not pages:
        return
    new = {subject(each): each for each in TABLE.findall(text)}
    placed = False
    for page in sorted(pages.glob("*.md")) if pages.is_dir() else [pages]:
        old = page.read_text(encoding="utf-8")
        if new.keys() & map(subject, TABLE.findall(old)):
            page.write_text(TABLE.sub(lambda found: new.get(subject(found[0]), found[0]), old),
                            encoding="utf-8")
            placed = True
    if not placed:
        raise SystemExit(f"{pages} has no table whose head begins with one of {sorted(new)}")


if __name__ == "__main__":
    publish(sys.stdin.read(), Path(sys.argv[1]) if sys.argv[1:] else None)
