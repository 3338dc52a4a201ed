#!/usr/bin/python3
"""Writes the page of `tests/bench/cluster`.

    cluster_page.py LAB_HOME REPEATS TOKEN STACK...    the others are compared with the first stack

It needs lab in PYTHONPATH.
"""
import os
import sys
from pathlib import Path

from harness.figures import ranged, table

FIGURES = [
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
    ("idle", "dc_pss_kb", "idle DC, proportional memory (MB)"),
    ("idle", "other_pss_kb", "idle other node, proportional memory (MB)"),
    ("idle", "dc_cpu_s", "idle DC, own CPU in 60 s"),
    ("idle", "other_cpu_s", "idle other node, own CPU in 60 s"),
    ("idle", "dc_child_cpu_s", "idle DC, its agents' CPU in 60 s"),
]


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
    return ranged(median, least, most, 0 if scale > 1 else 2)


def show(header: list[str], lines: list[list[str]]) -> None:
    print(f"\n{table(header, lines)}", end="")


def comparison(stacks: list[str], known: dict[str, dict[tuple[str, str], Figure]]) -> None:
    lines = []
    for experiment, key, what in FIGURES:
        cells = [known[stack].get((experiment, key)) for stack in stacks]
        if not any(cells):
            continue
        base, others = cells[0], [other for other in cells[1:] if other]
        ratios = [f"{other[0] / base[0]:.2f}" for other in others] if base and base[0] else []
        lines.append([what, *(cell(figure, key) for figure in cells), ", ".join(ratios)])
    show(["figure", *stacks, "ratio"], lines)


def main() -> None:
    home, repeats, token, stacks = Path(sys.argv[1]), sys.argv[2], sys.argv[3], sys.argv[4:]
    known = {stack: summary(home / stack) for stack in stacks}
    idle = [100 * figure[0] for figures in known.values()
            for (_, key), figure in figures.items() if key == "host_idle"]
    print(f"""# Clusters, side by side

Made by `ci/bench cluster` in one run on {os.cpu_count()} processors: the lab's three nodes, the
same corosync.conf (knet, token {token} ms), the same resources and fence agent, one stack after the
other. Medians in seconds (minimum to maximum) of up to {repeats} repeats. *systole* is
`systoled node`, as installed. *pacemaker* is Debian's {os.environ.get('PEER', 'package')}.""")
    if "evidence" in stacks:
        print("*evidence* is Systole with `recovery-on-evidence`.")
    if idle:
        print(f"""
The machine was idle for {min(idle):.0f} to {max(idle):.0f} % of the second before a measurement
(medians). A low value means that other programs were running. Then all figures are too large.""")
    comparison(stacks, known)
    print("""
The ratio compares the other stacks with the first one. Below 1 is faster or smaller. [What limits
the figures](README.md#what-limits-the-figures-of-a-cluster).""")
    profiles = {stack: profile(home / stack / "profile.tsv") for stack in stacks}
    profiles = {stack: phases for stack, phases in profiles.items() if phases}
    if profiles:
        print("""
## Where the time of a failover goes

From Corosync's ring without the lost node to its resource's start, as the daemons logged it.
Medians in milliseconds (minimum to maximum). Before it Corosync waits for its token and consensus
timeouts, which are the same for all stacks.""")
        show(["until", *profiles],
             [[phase, *(phases.get(phase, "not seen") for phases in profiles.values())]
              for phase in next(iter(profiles.values()))])


if __name__ == "__main__":
    main()
