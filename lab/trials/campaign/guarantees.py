"""The guarantees that are checked after each fault.

  once       a resource that may run once never ran on two nodes at the same time
  fenced     a node that counts as fenced had lost its power or its storage
  storage    a resource that needs the storage runs only where the node can use it
  kept       each acknowledged change is in the CIB of every node
  alike      all nodes have the same CIB
  history    all nodes report the same completed fencings
  recovered  all nodes are online and all resources run (see campaign.cluster)
  served     beside a sick node, crashed resources run again and changes are taken
             (see campaign.sick_node)
  effect     each injected fault took effect (see campaign.actions)
  attributes a reboot ends transient attributes, a split does not (see campaign.attributes)
"""
import xml.etree.ElementTree as ET

from campaign.client import Client
from campaign.equipment import Equipment
from campaign.fencings import check_ended, check_fenced, current_successes
from campaign.lab import LAB, RESOURCES, WITNESS, Failure, run, wait_until
from campaign.nodes import Nodes
from campaign.options import Options
from campaign.witness import check_once, current_spans


def check(nodes: Nodes, client: Client, equipment: Equipment, options: Options) -> None:
    losses = equipment.all_losses()
    check_once(current_spans(losses))
    # With --clock the times in the history are not the observer's.
    fencings = set() if options.clock else current_successes(nodes)
    if options.watchdog:
        check_ended(fencings, current_spans(equipment.all_losses()))
    else:
        check_fenced(fencings, equipment.all_losses())
    wait_until(lambda: can_use_storage(nodes, equipment), 30, "the resources to have their storage",
               "storage")
    with client.turn:
        comparison = Comparison(nodes, set(client.acknowledged))
        try:
            wait_until(comparison.cibs_are_alike, 30, "the same CIB on all nodes", "alike")
        except Failure:
            # A node that was away may be behind for a moment. A lost change does not come back.
            if comparison.missing:
                raise Failure(f"kept: {comparison.missing}, which had been acknowledged") from None
            raise
    wait_until(lambda: histories_are_alike(nodes), 10, "the same fencings on all nodes", "history")


def can_use_storage(nodes: Nodes, equipment: Equipment) -> bool:
    return all(equipment.has_storage(node) for name in RESOURCES for node in nodes.places(name))


class Comparison:
    """Compares the CIBs of all nodes with each other and with the acknowledged changes."""

    def __init__(self, nodes: Nodes, acknowledged: set[str]) -> None:
        self.nodes = nodes
        self.acknowledged = acknowledged
        self.missing = ""  # what the last comparison did not find

    def cibs_are_alike(self) -> bool:
        self.missing = ""
        digests = set()
        for node in self.nodes.names:
            root = self.nodes.ask(node, "cib", "<query section='configuration'/>")
            if root is None:
                return False
            lost = sorted(self.acknowledged - {pair.get("id") for pair in root.iter("nvpair")})
            if lost:
                self.missing = f"{node} has lost {', '.join(lost[:5])}"
                return False
            digests.add(ET.canonicalize(ET.tostring(root, encoding="unicode"), strip_text=True))
        return len(digests) == 1


def histories_are_alike(nodes: Nodes) -> bool:
    histories = set()
    for node in nodes.names:
        answer = nodes.ask(node, "fencer", "<fence-history/>")
        if answer is None:
            return False
        ended = [tuple(str(entry.get(key)) for key in ("id", "target", "action", "status"))
                 for entry in answer.iter()
                 if entry.get("target") and entry.get("status") in ("ok", "failed")]
        histories.add(tuple(sorted(ended)))
    return len(histories) == 1


def check_traces(nodes: Nodes) -> None:
    """Checks the traces of all nodes as one, and against the specifications."""
    folders = [f"{LAB}/nodes/{node}/var/lib/pacemaker/systole/trace" for node in nodes.names]
    record = ["record", "-o", f"{WITNESS}/trace.ndjson", *folders]
    for words in (record, ["validate", "--spec", f"{WITNESS}/trace.ndjson"]):
        out = run(f"{LAB}/stack/systole/bin/systole", "trace", *words, timeout=1800)
        print(f"    {out.stdout.strip()}", flush=True)
        if out.returncode != 0:
            raise Failure(f"traces: {out.stdout.strip()}")
