"""Figures and tables for the pages of docs/measurements."""
import re
import statistics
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


def publish(text: str, page: Path | None) -> None:
    """Prints a table, and puts it in place of the first one of a page."""
    print(text, end="", flush=True)
    if page:
        renewed, count = TABLE.subn(lambda _: text, page.read_text(encoding="utf-8"), 1)
        if not count:
            raise SystemExit(f"{page} has no table to replace")
        page.write_text(renewed, encoding="utf-8")
