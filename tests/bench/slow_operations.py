"""Measures recoveries beside slow operations on the lab's running cluster.

    slow_operations.py FILE REPEATS REGEX       replaces the file's samples of the rows that match
"""
import os
import re
import sys
import time
from itertools import product
from pathlib import Path

from harness.namespaces import lab, state_file
from harness.waiting import Failure
from measured_cluster import MeasuredCluster, poll
from slow import agent
from slow_operations_page import FAULTS, NOTHING, OPERATIONS, SLOW_SECONDS, Sample, read

LEAD_SECONDS = 1  # from the begin of the operation to the fault


def configure(cluster: MeasuredCluster, victim: str, operation: str, begun: bool) -> None:
    """`web` runs on the victim. The slow operation is one of `vm`, on the other nodes."""
    source, target = (node for node in cluster.names if node != victim)
    runs = {"start": begun, "stop": not begun}.get(operation, True)
    agent.configure(
        cluster, source,
        agent.service("web", monitor="1s") + agent.service("vm", runs, migrates=True),
        agent.preferences(web=victim, power=target,
                          vm=target if begun and operation == "migrate_to" else source))


def recovery(cluster: MeasuredCluster, victim: str, fault: str) -> tuple[float, float]:
    """When the fault was noticed, and when the service ran again."""
    if cluster.backend.places("web") != [victim]:
        raise Failure(f"web runs on {cluster.backend.places('web')}, not on {victim}")
    since = time.time()
    if fault == "monitor":
        state_file(victim, "web").unlink()
        return (agent.await_event("web.monitor", "7", since),
                agent.await_event("web.start", "0", since))
    lab("kill", victim)
    started = agent.await_event("web.start", "0", since)
    poll(lambda: cluster.switchings(victim, since), f"the fencing of {victim}")
    survivor = next(node for node in cluster.names if node != victim)
    return cluster.ring_formed_at(survivor, since), started


def rest(cluster: MeasuredCluster) -> None:
    poll(lambda: all(len(cluster.online(node)) == len(cluster.names) for node in cluster.names),
         "all nodes to be online", 0.5)
    cluster.settle()


def measure(cluster: MeasuredCluster, fault: str, operation: str) -> Sample:
    rest(cluster)
    dc, call = cluster.coordinator(), f"vm.{operation}"
    victim = dc if fault == "dc" else max(node for node in cluster.names if node != dc)
    configure(cluster, victim, operation, begun=False)
    cluster.settle()
    since = time.time()
    with agent.holding([call], SLOW_SECONDS):
        if operation != NOTHING:
            configure(cluster, victim, operation, begun=True)
            agent.await_event(call, agent.BEGINS, since)
        time.sleep(LEAD_SECONDS)
        noticed, started = recovery(cluster, victim, fault)
    if operation != NOTHING and agent.await_event(call, "0", since) < noticed:
        raise Failure(f"{call} had ended before the fault was noticed")
    return Sample(fault, operation, round(started - noticed, 3), round(os.getloadavg()[0], 1))


def main() -> None:
    cluster, file = MeasuredCluster(3), Path(sys.argv[1])
    # The order turns, so that no operation always meets the same node as the DC.
    rows = [(fault, operation) for fault, repeat in product(FAULTS, range(int(sys.argv[2])))
            for operation in list(OPERATIONS)[::-1 if repeat % 2 else 1]
            if re.search(sys.argv[3], f"{fault} {operation}")]
    if not rows:
        sys.exit(f"'{sys.argv[3]}' matches none of {', '.join([*FAULTS, *OPERATIONS])}")
    samples = [each for each in read(file) if (each.fault, each.operation) not in rows]
    agent.prepare()
    try:
        measure(cluster, "monitor", NOTHING)  # the first recovery also loads code
        for row in rows:
            samples.append(measure(cluster, *row))
            print(*samples[-1], sep="\t", flush=True)
            file.write_text("".join("\t".join(map(str, each)) + "\n" for each in samples))
    except Failure as failure:
        sys.exit(f"FAILS: {failure}")


if __name__ == "__main__":
    main()
