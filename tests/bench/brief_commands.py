"""Times the commands that agents call, in a shell on a node."""
import math
import statistics
from collections import defaultdict

from measured_cluster import MeasuredCluster

COMMANDS = {"crm_node": "crm_node -n",
            "transient": "crm_attribute -l reboot -n timed-transient -v $RANDOM$round",
            "permanent": "crm_attribute -l forever -n timed-permanent -v $RANDOM$round",
            "crm_mon": "crm_mon -1 --output-as=xml"}
PAUSE = 0.03  # an agent works between its commands
ROUND = "".join(f'begun=$EPOCHREALTIME; {command} >/dev/null; echo {name} $? $begun $EPOCHREALTIME'
                f"; sleep {PAUSE}\n" for name, command in COMMANDS.items())


def time_commands(cluster: MeasuredCluster, node: str, rounds: int) -> dict[str, float]:
    """The median and the 99th percentile of each command in ms, and how many calls have failed."""
    script = f"for round in $(seq {rounds}); do\n{ROUND}done"
    return figures(cluster.must(node, "bash", "-c", script))


def figures(lines: str) -> dict[str, float]:
    times: dict[str, list[float]] = defaultdict(list)
    row = {"failed": 0.0}
    for name, status, begun, ended in map(str.split, lines.splitlines()):
        times[name].append(1e3 * (float(ended) - float(begun)))
        row["failed"] += status != "0"
    for name, values in times.items():
        row[f"{name}_median_ms"] = statistics.median(values)
        row[f"{name}_p99_ms"] = sorted(values)[math.ceil(0.99 * len(values)) - 1]
    return row
