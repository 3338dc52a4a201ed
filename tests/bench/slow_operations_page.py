"""Writes the page of `ci/bench slow-operations`, and checks the goal if Systole was measured.

    slow_operations_page.py FOLDER PAGE [MEASURED_STACK...]
"""
import sys
from collections.abc import Sequence
from itertools import product
from pathlib import Path
from statistics import median
from typing import NamedTuple

SLOW_SECONDS = 60
GOAL_SECONDS = 0.5
NOTHING = "nothing"
FAULTS = {"monitor": "a monitor fails", "node": "a node is lost", "dc": "the DC is lost"}
OPERATIONS = {NOTHING: NOTHING, "start": "a start", "stop": "a stop", "migrate_to": "a migration"}
PAGE = """# Recovery beside slow operations

How much does an operation of {slow} s add to the recovery of a service that does not depend on it?
Systole's goal is at most {goal} s. This command measures it and writes this page:

    ci/bench slow-operations --page docs/measurements/slow-operations.md

{table}

Figures are seconds: the median, with minimum and maximum. "Added" is the difference from the median
with nothing under way.

{conditions}

## Method

- Three nodes of [the lab](../../lab/README.md) share [one machine](README.md), with Debian 13 and
  Pacemaker 3.0. Corosync's token time is 1 s.
- The fault comes 1 s after the operation has begun, on a node that has no part in it.
- The time runs from the end of the failed monitor, or from Corosync's ring without the lost node,
  to the end of the service's start. It includes the fencing.
- The operation is released as soon as the service runs again.
- `--stacks systole` measures only Systole, and takes Pacemaker's samples from the last run.
  `--only 'dc|nothing'` measures only those rows again.
"""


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
    conditions = "\n".join(
        f"{name} has {len(samples)} samples. The machine's median load average was"
        f" {median(each.load for each in samples):.1f}."
        for name, samples in (("Systole", ours), ("Pacemaker", theirs)) if samples)
    Path(sys.argv[2]).write_text(PAGE.format(
        slow=SLOW_SECONDS, goal=GOAL_SECONDS, table=table(ours, theirs), conditions=conditions))
    print(table(ours, theirs))
    if "systole" in sys.argv[3:] and misses(ours):
        sys.exit(f"FAILS: more than {GOAL_SECONDS} s are added if " + "; ".join(misses(ours)))


if __name__ == "__main__":
    main()
