"""Compares the log of a cluster's agents with the expectations of a case."""
import re
from typing import Any

from small_cluster import Difference, Log


def matching(log: Log, pattern: str) -> list[int]:
    return [number for number, (_, text) in enumerate(log) if re.search(pattern, text)]


def since(log: Log, pattern: str | None) -> Log:
    """The lines after the last one that matches. Without a pattern, all lines."""
    if pattern is None:
        return log
    places = matching(log, pattern)
    return log[places[-1] + 1:] if places else []


def check_order(log: Log, patterns: list[str]) -> None:
    last = -1
    for pattern in patterns:
        places = matching(log, pattern)
        if not places or places[-1] <= last:
            raise Difference(f"'{pattern}' came {'too early' if places else 'never'}")
        last = next(place for place in places if place > last)


def first_time(log: Log, pattern: str) -> float:
    places = matching(log, pattern)
    if not places:
        raise Difference(f"'{pattern}' came never")
    return log[places[0]][0]


def check(log: Log, expectation: dict[str, Any]) -> None:
    if start := expectation.get("after"):
        first_time(log, start)
        log = since(log, start)
    check_order(log, expectation.get("order", []))
    for pattern in expectation.get("never", []):
        if places := matching(log, pattern):
            raise Difference(f"there should be no '{log[places[0]][1]}'")
    for pattern, count in expectation.get("times", {}).items():
        least, most = count if isinstance(count, list) else (count, count)
        if not least <= (found := len(matching(log, pattern))) <= most:
            raise Difference(f"{found} times '{pattern}', not {count}")
    if "seconds" in expectation:
        begin, end, (least, most) = expectation["from"], expectation["to"], expectation["seconds"]
        if not least <= (took := first_time(log, end) - first_time(log, begin)) <= most:
            raise Difference(f"{took:.1f} s from '{begin}' to '{end}', not {least} to {most}")
