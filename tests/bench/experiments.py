#!/usr/bin/env python3
"""Repeats experiments on the lab's running cluster. tests/bench/cluster calls it.

FOLDER/EXPERIMENT.tsv gets a row per repeat. FOLDER/summary.tsv gets experiment, figure, count,
median, minimum and maximum. Figures that end in _s are seconds.
"""
import argparse
import os
import signal
import statistics
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from brief_commands import time_commands
from harness.namespaces import lab, state_file
from harness.waiting import Failure
from measured_cluster import MeasuredCluster, idle_share, poll

IDLE_SECONDS = 60
IDLE_ROUNDS, FAILOVER_ROUNDS = 100, 15  # of commands
AGENT = "/usr/lib/ocf/resource.d/pacemaker/Dummy"
# Covers the agent on one node until its reboot. The file `failure.state` has the time of the stop.
FAIL_STOPS = f"""cp {AGENT} /tmp/agent
sed -i '1a [ "$1" != stop ] || {{ : >/run/lab-state/failure.state; exit 1; }}' /tmp/agent
mount --bind /tmp/agent {AGENT}"""

Row = dict[str, float]


def failover(cluster: MeasuredCluster, of_dc: bool) -> Row:
    dc = cluster.coordinator()
    victim = dc if of_dc else next(node for node in cluster.names if node not in (dc, "node1"))
    others = [node for node in cluster.names if node != victim]
    cluster.place("r1", victim)
    pid, idle, begun = cluster.backend.pid(victim), idle_share(), time.time()
    if pid is None:
        raise Failure(f"{victim} is off")
    os.kill(pid, signal.SIGKILL)
    started = cluster.started_at("r1", others, begun)
    poll(lambda: cluster.switchings(victim, begun), "the log of the power switch")
    row = {"started_s": started - begun,
           "membership_s": cluster.ring_formed_at(others[0], begun) - begun,
           "fence_req_s": cluster.switchings(victim, begun)[0].time - begun, "host_idle": idle}
    poll(lambda: cluster.online(others[0]) == set(cluster.names), f"the return of {victim}")
    return row


def commands_in_failover(cluster: MeasuredCluster) -> Row:
    dc = cluster.coordinator()
    caller, victim = [node for node in cluster.names if node != dc][:2]
    cluster.place("r1", victim)
    idle_share()
    with ThreadPoolExecutor(1) as pool:
        begun, timing = time.time(), pool.submit(time_commands, cluster, caller, FAILOVER_ROUNDS)
        cluster.backend.switch("kill", victim)
        cluster.started_at("r1", [dc, caller], begun)
        row = timing.result()
    poll(lambda: cluster.online(dc) == set(cluster.names), f"the return of {victim}")
    return row


def commands(cluster: MeasuredCluster) -> Row:
    dc = cluster.coordinator()
    row = time_commands(cluster, next(node for node in cluster.names if node != dc), IDLE_ROUNDS)
    if row["failed"]:
        raise Failure("a command has failed on an idle node")
    return row


def failed_stop(cluster: MeasuredCluster) -> Row:
    victim = next(node for node in cluster.names if node not in (cluster.coordinator(), "node1"))
    others = [node for node in cluster.names if node != victim]
    cluster.place("r1", victim)
    cluster.script(victim, FAIL_STOPS)
    # The reboot deletes the file, so it is opened before.
    with state_file(victim, "failure").open("w") as failure:
        idle, begun = idle_share(), time.time()
        cluster.must("node1", "crm_resource", "--ban", "-r", "r1", "-N", victim)
        started = cluster.started_at("r1", others, begun)
        failed = os.fstat(failure.fileno()).st_mtime
    if failed < begun or not cluster.switchings(victim, begun):
        raise Failure(f"no stop has failed on {victim}, or it was not fenced")
    cluster.must("node1", "crm_resource", "--clear", "-r", "r1")
    return {"started_s": started - failed, "host_idle": idle}


def move(cluster: MeasuredCluster, by_ban: bool) -> Row:
    others = [node for node in cluster.names if node not in cluster.backend.places("r1")]
    how = ["--ban"] if by_ban else ["--move", "-N", others[int(time.time()) % len(others)]]
    idle, begun = idle_share(), time.time()
    cluster.must("node1", "crm_resource", "-r", "r1", *how)
    started = cluster.started_at("r1", others, begun)
    cluster.settle()
    row = {"started_s": started - begun, "settled_s": time.time() - begun, "host_idle": idle}
    cluster.must("node1", "crm_resource", "--clear", "-r", "r1")
    return row


def fence(cluster: MeasuredCluster, option: str) -> Row:
    dc = cluster.coordinator()
    candidates = [node for node in cluster.names
                  if (node not in cluster.up() if option == "--unfence" else node != dc)]
    if not candidates:
        raise Failure("no node is off")
    idle, begun = idle_share(), time.time()
    cluster.must("node1", "stonith_admin", option, candidates[-1])
    return {"command_s": time.time() - begun, "host_idle": idle}


def join(cluster: MeasuredCluster) -> Row:
    node = cluster.names[-1]
    lab("stop", node)
    cluster.rest(cluster.names[:-1])
    idle, begun = idle_share(), time.time()
    lab("start", node)
    poll(lambda: node in cluster.online("node1"), f"{node} to be online", 0.01)
    return {"online_s": time.time() - begun,
            "clone_started_s": cluster.started_at("c1", [node], begun) - begun, "host_idle": idle}


def idle(cluster: MeasuredCluster) -> Row:
    row, dc = {"host_idle": idle_share()}, cluster.coordinator()
    before = {node: cluster.usage(node) for node in cluster.names}
    time.sleep(IDLE_SECONDS)
    for node in cluster.names:
        role, share = ("dc", 1.0) if node == dc else ("other", 1 / (len(cluster.names) - 1))
        for pid, new in cluster.usage(node).items():
            if old := before[node].get(pid):
                for name, value in (("pss_kb", new.kilobytes), ("cpu_s", new.seconds - old.seconds),
                                    ("child_cpu_s", new.child_seconds - old.child_seconds)):
                    row[f"{role}_{name}"] = row.get(f"{role}_{name}", 0) + value * share
    return row


EXPERIMENTS: dict[str, Callable[[MeasuredCluster], Row]] = {
    "failover": lambda cluster: failover(cluster, of_dc=False),
    "failover-dc": lambda cluster: failover(cluster, of_dc=True),
    "move": lambda cluster: move(cluster, by_ban=False),
    "ban": lambda cluster: move(cluster, by_ban=True),
    "fence": lambda cluster: fence(cluster, "--reboot"),
    "off": lambda cluster: fence(cluster, "--fence"),
    "on": lambda cluster: fence(cluster, "--unfence"),
    "commands": commands, "commands-failover": commands_in_failover,
    "failed-stop": failed_stop, "join": join, "idle": idle}


def write(folder: Path, name: str, rows: list[Row]) -> None:
    lines = [list(rows[0]), *([f"{row[key]:.6f}" for key in rows[0]] for row in rows)]
    (folder / f"{name}.tsv").write_text("".join("\t".join(line) + "\n" for line in lines))
    with (folder / "summary.tsv").open("a") as summary:
        for key in rows[0]:
            values = [row[key] for row in rows]
            figures = (statistics.median(values), min(values), max(values))
            print(name, key, len(values), *(f"{each:.3f}" for each in figures), sep="\t",
                  file=summary)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("experiment", choices=["configure", "off-on", *EXPERIMENTS])
    parser.add_argument("--nodes", type=int, default=3)
    parser.add_argument("--repeats", type=int, default=5)
    options = parser.parse_args()
    cluster = MeasuredCluster(options.nodes)
    rows: dict[str, list[Row]] = {}
    try:
        if options.experiment == "configure":
            cluster.configure()
            return 0
        names = ["off", "on"] if options.experiment == "off-on" else [options.experiment]
        for name in names * options.repeats:
            cluster.rest(cluster.up() if name == "on" else cluster.names)
            row = EXPERIMENTS[name](cluster)
            rows.setdefault(name, []).append(row)
            print(name, *(f"{key}={value:.3f}" for key, value in row.items()), flush=True)
    except Failure as failure:
        print(f"{options.experiment}: {failure}", file=sys.stderr)
        return 1
    finally:
        for name, measured in rows.items():
            write(options.folder, name, measured)
    return 0


if __name__ == "__main__":
    sys.exit(main())
