#!/usr/bin/python3
"""Measures the phases of a failover from the logs of the daemons and Corosync.

    profile_failover.py FOLDER      the folder has power.log and node*/*.log

Prints per phase its name, how often it occurred, and its median, minimum and maximum in
milliseconds, separated by tabs. It needs lab in PYTHONPATH.
"""
import calendar
import re
import statistics
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from harness.corosync_log import ring_times

Event = tuple[float, str]  # seconds, line

# What the DC says when it orders the fencing.
ORDER = r": has {node} fenced"

# The phases in order: name, and which log's line ends it.
STEPS = [
    ("the controllers receive the view", "controller", r": view \S+: \[(?!.*\b{node}\b.* of )"),
    ("the DC is elected and opens an epoch", "controller", r": opens epoch "),
    ("the DC requests the fencing", "controller", ORDER),
    ("the fencer receives the request", "fencer", r" of {node} is asked for by controller"),
    ("a device is chosen", "fencer", r" does (reboot|off) of {node} "),
    ("its agent has started and fenced", "power", ""),
    ("the controller receives the result", "controller", r": fencing of {node} succeeded"),
    ("the first resource has started", "executor", r"_start_0: rc 0"),
]


def lines(folder: Path, role: str) -> list[Event]:
    """The log lines of one role on all nodes, in order.

    A set removes duplicates: a daemon's line is logged twice if its output is logged, too.
    """
    seen = set()
    start = re.compile(r"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)\.(\d{3})Z \S+ +" + role + "@")
    for log in [*folder.glob(f"node*/{role}.log"), *folder.glob("node*/compact.log"),
                *folder.glob("node*/core.log")]:
        for line in log.read_text(errors="replace").splitlines():
            at = start.match(line)
            if at:
                seconds = calendar.timegm(time.strptime(at[1], "%Y-%m-%dT%H:%M:%S"))
                seen.add((seconds + int(at[2]) / 1e3, line))
    return sorted(seen)


def rings(folder: Path, near: float) -> list[float]:
    """When Corosync formed a ring that a node had left."""
    return [at for log in folder.glob("node*/corosync.log")
            for at in ring_times(log.read_text(errors="replace"), near, "Members left")]


def fencings(folder: Path) -> Iterator[tuple[str, float]]:
    """Each node that the power switch turned off, and when it had done so."""
    for line in (folder / "power.log").read_text().splitlines():
        at, what, node, took, answer = line.split("\t")
        if what in ("reboot", "off") and answer.startswith("OK"):
            yield node, float(at) + float(took) / 1e3


def first(events: list[Event], pattern: str, begin: float, end: float) -> float | None:
    return next((at for at, text in events if begin <= at <= end and re.search(pattern, text)),
                None)


def phases(logs: dict[str, list[Event]], node: str, ring: float, fenced: float) -> list[float]:
    """The times at which the phases of one failover ended, as far as they were logged."""
    ends = [ring]
    for _, role, pattern in STEPS:
        end = (fenced if role == "power"
               else first(logs[role], pattern.format(node=node), ends[-1], fenced + 3))
        if end is None:
            break
        ends.append(end)
    return ends


def main() -> None:
    folder = Path(sys.argv[1])
    logs = {role: lines(folder, role) for role in ("controller", "fencer", "executor")}
    spans: dict[str, list[float]] = {name: [] for name in [*(name for name, _, _ in STEPS), "all"]}
    for node, fenced in fencings(folder):
        ring = max((at for at in rings(folder, fenced) if fenced - 3 < at < fenced), default=None)
        if ring is None or not first(logs["controller"], ORDER.format(node=node), ring, fenced):
            continue  # an administrator requested the fencing
        ends = phases(logs, node, ring, fenced)
        if len(ends) == len(STEPS) + 1:
            for (name, _, _), begin, end in zip(STEPS, ends, ends[1:]):
                spans[name].append(1e3 * (end - begin))
            spans["all"].append(1e3 * (ends[-1] - ring))
    for name, times in spans.items():
        if times:
            figures = (statistics.median(times), min(times), max(times))
            print(name, len(times), *(f"{figure:.0f}" for figure in figures), sep="\t")


if __name__ == "__main__":
    main()
