"""Measures the lab's nodes from their first start on, and prints rows of a table."""
import sys
import time
from collections.abc import Callable, Sequence
from functools import partial

from harness.namespaces import lab
from harness.waiting import expect
from measured_cluster import MeasuredCluster, idle_share, poll

# Counts the messages of all process groups that Corosync has delivered on a node.
DELIVERED = "runtime.services.cpg.3.rx"


def counters(cluster: MeasuredCluster, nodes: Sequence[str]) -> tuple[int, float]:
    """Multicasts, and seconds of processor time per node, once the machine is quiet."""
    idle_share()
    messages = cluster.must(nodes[0], "corosync-cmapctl", "-g", DELIVERED).split()[-1]
    return int(messages), cluster.processor_seconds(nodes) / len(nodes)


def report(cluster: MeasuredCluster, event: str, seconds: float, cost: tuple[int, float]) -> None:
    print(f"| {len(cluster.names)} | {event} | {seconds:.1f} | {cost[0]:,} |"
          f" {cost[1] * 1000:,.0f} |", flush=True)


def first_start(cluster: MeasuredCluster) -> None:
    """From the start of the first Corosync. Asking more often would add to the cost."""
    begun = time.time()
    poll(lambda: cluster.online("node1") == set(cluster.names), "all nodes", 1)
    seconds = time.time() - cluster.ring_formed_at("node1", begun - 600)
    report(cluster, "first start", seconds, counters(cluster, cluster.names))


def lose(cluster: MeasuredCluster, node: str, others: Sequence[str]) -> float:
    """From the view until the node's resource runs elsewhere."""
    begun = time.time()
    lab("kill", node)
    return cluster.started_at("r1", others, begun) - cluster.ring_formed_at(others[0], begun)


def join(cluster: MeasuredCluster, node: str, others: Sequence[str]) -> float:
    """From the view until the node's clone instance runs."""
    begun = time.time()
    lab("on", node)
    return cluster.started_at("c1", [node], begun) - cluster.ring_formed_at(others[0], begun)


def measure(cluster: MeasuredCluster, event: str, node: str,
            happen: Callable[[str, Sequence[str]], float]) -> None:
    others = [name for name in cluster.names if name != node]
    before = counters(cluster, others)
    seconds = happen(node, others)
    after = counters(cluster, others)
    report(cluster, event, seconds, (after[0] - before[0], after[1] - before[1]))
    expect(set(others) - cluster.online(others[0]), set(), f"nodes that left with the {event}")


def main() -> None:
    cluster = MeasuredCluster(int(sys.argv[1]))
    first_start(cluster)
    cluster.configure()
    cluster.must("node1", "crm_attribute", "-n", "stonith-action", "-v", "off")
    member = next(name for name in reversed(cluster.names) if name != cluster.coordinator())
    cluster.place("r1", member)
    measure(cluster, "lost node", member, partial(lose, cluster))
    measure(cluster, "join", member, partial(join, cluster))
    cluster.place("r1", cluster.coordinator())
    measure(cluster, "lost DC", cluster.coordinator(), partial(lose, cluster))


if __name__ == "__main__":
    main()
