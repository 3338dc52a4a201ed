"""Publishes the table of `ci/bench slow-operations`, and checks the goal if Systole was measured.

    slow_operations_page.py FOLDER PAGES [MEASURED_STACK...]      PAGES may be empty
"""
import sys
from collections.abc import Sequence
from itertools import product
from pathlib import Path
from statistics import median
from typing import NamedTuple

from harness.figures import publish

SLOW_SECONDS = 60
GOAL_SECONDS = 0.5
NOTHING = "nothing"
FAULTS = {"monitor": "a monitor fails", "node": "a node is lost", "dc": "the DC is lost"}
OPERATIONS = {NOTHING: NOTHING, "start": "a start", "stop": "a stop", "migrate_to": "a migration"}


class Sample(NamedTuple):
    fault: str
    operation: str
    seconds: float
    load: float


def read(file: Path) -> list[Sample]:
    rows = map(str.split, file.read_text().splitlines() if file.exists() else [])
    return [Sample(row[0], row[1], float(row[2]), float(row[3])) for row in rows]


def seconds(samples: Sequence[Sample], fault: str, operation: str) -> list[float]:
    return [each.seconds for each in samples if (each.fault, each.operation) == (fault, operation)]


def added(samples: Sequence[Sample], fault: str, operation: str) -> float | None:
    slow, plain = seconds(samples, fault, operation), seconds(samples, fault, NOTHING)
    return median(slow) - median(plain) if slow and plain else None


def misses(samples: Sequence[Sample]) -> list[str]:
    """A figure that is missing misses the goal, too."""
    return [f"{FAULTS[fault]} during {OPERATIONS[operation]}"
            for fault, operation in product(FAULTS, OPERATIONS)
            if (more := added(samples, fault, operation)) is None or more > GOAL_SECONDS]


def cells(samples: Sequence[Sample], fault: str, operation: str) -> str:
    times, more = seconds(samples, fault, operation), added(samples, fault, operation)
    if more is None:
        return "not measured |"
    return (f"{median(times):.2f} ({min(times):.2f} to {max(times):.2f}) |"
            + ("" if operation == NOTHING else f" **{more:.2f}**"))


def table(ours: Sequence[Sample], theirs: Sequence[Sample]) -> str:
    return "\n".join([
        "| fault | under way | Systole | added | Pacemaker | added |", "| --- " * 6 + "|",
        *(f"| {FAULTS[fault]} | {OPERATIONS[operation]} | {cells(ours, fault, operation)} |"
          f" {cells(theirs, fault, operation)} |"
          for fault, operation in product(FAULTS, OPERATIONS))])


def main() -> None:
    ours, theirs = (read(Path(sys.argv[1], f"{name}.tsv")) for name in ("systole", "pacemaker"))
    publish(table(ours, theirs) + "\n", Path(sys.argv[2]) if sys.argv[2] else None)
    if "systole" in sys.argv[3:] and misses(ours):
        sys.exit(f"FAILS: more than {GOAL_SECONDS} s are added if " + "; ".join(misses(ours)))


if __name__ == "__main__":
    main()
