"""The guarantees that are checked after each fault.

  once, fenced and kept (see harness.promises)
  storage    a resource that needs the storage runs only where the node can use it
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
from campaign.options import Options
from harness.namespaces import Namespaces
from harness.promises import Fencing, check_ended, check_fenced, check_kept, successes
from harness.waiting import Failure, wait_until
from harness.witness import RESOURCES, check_witnesses, current_spans


def check(nodes: Namespaces, client: Client, equipment: Equipment, options: Options) -> None:
    losses = equipment.all_losses()
    check_witnesses(current_spans(losses))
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
            check_kept(comparison.acknowledged, comparison.found, comparison.asked)
            raise
    wait_until(lambda: histories_are_alike(nodes), 10, "the same fencings on all nodes", "history")


def current_successes(nodes: Namespaces) -> set[Fencing]:
    """From the history of each node that answers."""
    histories = (nodes.ask(node, "fencer", "<fence-history/>") for node in nodes.names)
    return {fencing for history in histories if history is not None
            for fencing in successes(history)}


def can_use_storage(nodes: Namespaces, equipment: Equipment) -> bool:
    return all(equipment.has_storage(node) for name in RESOURCES for node in nodes.places(name))


class Comparison:
    """Compares the CIBs of all nodes with each other and with the acknowledged changes."""

    def __init__(self, nodes: Namespaces, acknowledged: set[str]) -> None:
        self.nodes = nodes
        self.acknowledged = acknowledged
        self.asked, self.found = "", acknowledged  # the last node that was compared, and its ids

    def cibs_are_alike(self) -> bool:
        digests = set()
        for node in self.nodes.names:
            root = self.nodes.ask(node, "cib", "<query section='configuration'/>")
            if root is None:
                self.found = self.acknowledged
                return False
            self.asked, self.found = node, {str(pair.get("id")) for pair in root.iter("nvpair")}
            if self.acknowledged - self.found:
                return False
            digests.add(ET.canonicalize(ET.tostring(root, encoding="unicode"), strip_text=True))
        return len(digests) == 1


def histories_are_alike(nodes: Namespaces) -> bool:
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
