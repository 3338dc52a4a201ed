#!/usr/bin/python3
"""Prints the tables of `tests/bench/cluster`.

    cluster_page.py LAB_HOME STACK...    the others are compared with the first stack

It needs lab in PYTHONPATH.
"""
import sys
from pathlib import Path

from harness.figures import ranged, table

TIMES = [
    ("failover", "started_s", "node killed until its resource runs elsewhere"),
    ("failover", "membership_s", "of that, until the view"),
    ("failover", "view_to_request_s", "of that, from the view to the fence request"),
    ("failover-dc", "started_s", "the same, the DC killed"),
    ("failover-dc", "view_to_request_s", "of that, from the view to the fence request"),
    ("failed-stop", "started_s", "stop failed until the resource runs elsewhere"),
    ("fence", "command_s", "manual reboot of an online node"),
    ("off", "command_s", "manual off of an online node"),
    ("on", "command_s", "unfence (on)"),
    ("move", "started_s", "move until started"),
    ("ban", "started_s", "ban until started"),
    ("move", "settled_s", "move and wait until settled"),
    ("join", "online_s", "daemon start on a stopped node until online"),
    ("join", "clone_started_s", "the same until its clone instance has started"),
    ("first-start", "online_s", "first start of the whole cluster"),
]
IDLE = [
    ("idle", "dc_pss_kb", "DC, proportional memory (MB)"),
    ("idle", "other_pss_kb", "other node, proportional memory (MB)"),
    ("idle", "dc_cpu_s", "DC, own CPU in 60 s"),
    ("idle", "other_cpu_s", "other node, own CPU in 60 s"),
    ("idle", "dc_child_cpu_s", "DC, its agents' CPU in 60 s"),
]
COMMANDS = [(experiment, f"{name}_{figure}_ms", f"{title}{when}, {share}")
            for experiment, when in (("commands", ""), ("commands-failover", " in a failover"))
            for name, title in (("crm_node", "`crm_node -n`"), ("crm_mon", "`crm_mon`"),
                                ("transient", "transient `crm_attribute`"),
                                ("permanent", "permanent `crm_attribute`"))
            for figure, share in (("median", "median"), ("p99", "99th percentile"))]
TABLES = {"event": TIMES, "idle node": IDLE,
          "command": [*COMMANDS, ("commands-failover", "failed", "calls that fail in a failover")]}


# Median, minimum, maximum and how often it was measured.
Figure = tuple[float, float, float, int]


def rows(path: Path) -> list[list[str]]:
    """A table's cells. A stack that was not measured has no table."""
    if not path.exists():
        return []
    return [line.split("\t") for line in path.read_text().splitlines()]


def summary(folder: Path) -> dict[tuple[str, str], Figure]:
    figures = {}
    for experiment, key, count, median, least, most in rows(folder / "summary.tsv"):
        figures[experiment, key] = (float(median), float(least), float(most), int(count))
    for experiment in ("failover", "failover-dc"):
        head, *runs = rows(folder / f"{experiment}.tsv") or [[]]
        if runs:
            view, request = head.index("membership_s"), head.index("fence_req_s")
            spans = sorted(float(run[request]) - float(run[view]) for run in runs)
            figures[experiment, "view_to_request_s"] = (
                spans[len(spans) // 2], spans[0], spans[-1], len(spans))
    return figures


def profile(path: Path) -> dict[str, str]:
    """The phases of a failover, as profile_failover.py printed them."""
    return {phase: ranged(float(median), float(least), float(most), 0)
            for phase, _, median, least, most in rows(path)}


def cell(figure: Figure | None, key: str) -> str:
    if figure is None:
        return "not measured"
    scale = 1024 if key.endswith("_kb") else 1
    median, least, most = (value / scale for value in figure[:3])
    return ranged(median, least, most, 2 if key.endswith("_s") else 0)


def show(header: list[str], lines: list[list[str]]) -> None:
    print(f"\n{table(header, lines)}", end="")


def comparison(subject: str, known: dict[str, dict[tuple[str, str], Figure]]) -> None:
    lines, stacks = [], list(known)
    for experiment, key, what in TABLES[subject]:
        cells = [known[stack].get((experiment, key)) for stack in stacks]
        if not any(cells):
            continue
        base, others = cells[0], [other for other in cells[1:] if other]
        ratios = [f"{other[0] / base[0]:.2f}" for other in others] if base and base[0] else []
        lines.append([what, *(cell(figure, key) for figure in cells), ", ".join(ratios)])
    if lines:
        show([subject, *stacks, "ratio"], lines)


def main() -> None:
    home, stacks = Path(sys.argv[1]), sys.argv[2:]
    known = {stack: summary(home / stack) for stack in stacks}
    for subject in TABLES:
        comparison(subject, known)
    profiles = {stack: profile(home / stack / "profile.tsv") for stack in stacks}
    profiles = {stack: phases for stack, phases in profiles.items() if phases}
    if profiles:
        show(["until", *profiles],
             [[phase, *(phases.get(phase, "not seen") for phases in profiles.values())]
              for phase in next(iter(profiles.values()))])


if __name__ == "__main__":
    main()
