"""Measures the lab's three nodes with many trivial resources, and prints samples as JSON."""
import json
import os
import statistics
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from harness.namespaces import LAB, lab
from harness.waiting import wait_until
from measured_cluster import MeasuredCluster, idle_share

AGENT = "/usr/lib/ocf/resource.d/lab/Tiny"
LIMIT_SECONDS = 1200
# As many processes at once as the machine has processors.
BARE_CALLS = "yes {action} | head -n {calls} | OCF_RESOURCE_INSTANCE=x xargs -n 1 -P $(nproc) "


def running(node: str) -> list[str]:
    return [name.removesuffix(".state") for name in os.listdir(f"{LAB}/nodes/{node}/state")]


def all_run_at(count: int, nodes: Sequence[str]) -> float:
    """Waits for all resources, and returns the time of the last start."""
    wait_until(lambda: sum(len(running(node)) for node in nodes) == count, LIMIT_SECONDS,
               f"{count} resources on {nodes}")
    return max(file.stat().st_mtime
               for node in nodes for file in Path(LAB, "nodes", node, "state").iterdir())


def settle(cluster: MeasuredCluster) -> None:
    cluster.exec("node1", "crm_resource", "--wait", timeout=LIMIT_SECONDS).check_returncode()
    idle_share()


def load(cluster: MeasuredCluster, count: int) -> float:
    file = Path(LAB, "resources.xml")
    file.write_text("<resources><primitive id='st' class='stonith' type='fence_lab'/>" + "".join(
        f"<primitive id='r{number}' class='ocf' provider='lab' type='Tiny'><operations>"
        f"<op id='r{number}-m' name='monitor' interval='60s' timeout='60s'/></operations>"
        "</primitive>" for number in range(count)) + "</resources>")
    cluster.must("node1", "crm_attribute", "-t", "rsc_defaults", "-n", "resource-stickiness",
                 "-v", "100")
    # A lost node that returned would take some of its resources back.
    cluster.must("node1", "crm_attribute", "-n", "stonith-action", "-v", "off")
    settle(cluster)
    begun = time.time()
    cluster.cibadmin("--replace", "-o", "resources", "--xml-file", str(file))
    return all_run_at(count, cluster.names) - begun


def move(cluster: MeasuredCluster) -> float:
    settle(cluster)
    resource, begun = running("node2")[0], time.time()
    cluster.must("node1", "crm_resource", "--move", "-r", resource, "-N", "node3")
    return cluster.started_at(resource, ["node3"], begun) - begun


def lose(cluster: MeasuredCluster, count: int) -> float:
    """From the view without a node that is not the DC."""
    settle(cluster)
    lost = "node3" if cluster.coordinator() == "node2" else "node2"
    begun = time.time()
    lab("kill", lost)
    ended = all_run_at(count, [node for node in cluster.names if node != lost])
    return ended - cluster.ring_formed_at("node1", begun)


def bare(cluster: MeasuredCluster, action: str, calls: int) -> float:
    begun = time.time()
    cluster.script("node1", BARE_CALLS.format(action=action, calls=calls) + AGENT)
    return time.time() - begun


def floor(cluster: MeasuredCluster, count: int) -> dict[str, float]:
    """The agent's calls alone: a probe per node and a start, or the starts of one node."""
    idle_share()
    lost = bare(cluster, "start", count // 3)
    loaded = bare(cluster, "start", count) + bare(cluster, "monitor", 3 * count)
    bare(cluster, "stop", 1)
    return {"load": loaded, "lost": lost}


def report(stack: str, count: int, figures: dict[str, float]) -> None:
    print(json.dumps({"stack": stack, "resources": count} | figures), flush=True)


def main() -> None:
    stack, count, cluster = sys.argv[1], int(sys.argv[2]), MeasuredCluster(3)
    if stack != "pacemaker":
        report("bare agent calls", count, floor(cluster, count))
    before = cluster.processor_seconds()
    loaded = load(cluster, count)
    cost = (cluster.processor_seconds() - before) * 1000 / count
    moved = statistics.median(move(cluster) for _ in range(3))
    memory = max(sum(one.kilobytes for one in cluster.usage(node).values())
                 for node in cluster.names) / 1024
    report(stack, count, {"load": loaded, "cost": cost, "move": moved, "memory": memory,
                          "lost": lose(cluster, count)})


if __name__ == "__main__":
    main()
