"""The cables of the nodes and the queues of what they send."""
import json

from harness.commands import run
from harness.waiting import Failure


def tool(node: str, *command: str) -> str:
    out = run("ip", "netns", "exec", f"lab-{node}", *command)
    if out.returncode != 0:
        raise Failure(f"effect: {' '.join(command)} failed for {node}: {out.stdout.strip()}")
    return out.stdout


def is_plugged(node: str, link: int = 0) -> bool:
    return "NO-CARRIER" not in tool(node, "ip", "link", "show", f"eth{link}")


def set_link(node: str, link: int, state: str) -> None:
    tool("sw", "ip", "link", "set", f"n{node.removeprefix('node')}l{link}", state)


def shape(node: str, *discipline: str) -> None:
    """Sets the queueing discipline for what a node sends."""
    tool(node, "tc", "qdisc", "replace", "dev", "eth0", "root", *discipline)


def unshape(node: str) -> None:
    if queue(node)["kind"] != "noqueue":  # both faults of a pair may end the same one
        tool(node, "tc", "qdisc", "del", "dev", "eth0", "root")


def queue(node: str) -> dict[str, object]:
    return dict(json.loads(tool(node, "tc", "-s", "-j", "qdisc", "show", "dev", "eth0"))[0])


def holds_back(node: str) -> bool:
    """Sends a burst to the lab's discard port. Whether the queue has delayed or dropped packets."""
    tool(node, "socat", "-u", "-b1400", "OPEN:/dev/zero,readbytes=7000",
         "UDP-DATAGRAM:10.77.0.255:9,broadcast")
    counters = queue(node)
    return bool(counters["drops"] or counters["overlimits"])
