"""Compares the fencings that the cluster counts as successful with what the equipment did."""
import xml.etree.ElementTree as ET
from collections.abc import Iterable
from typing import NamedTuple

from campaign.equipment import Loss
from campaign.lab import Failure
from campaign.nodes import Nodes
from campaign.witness import Span


class Fencing(NamedTuple):
    """An operation in the fencers' history. Times are whole seconds."""

    id: str
    target: str
    started: int
    finished: int


def successes(history: ET.Element) -> list[Fencing]:
    return [Fencing(str(entry.get("id")), str(entry.get("target")), int(entry.get("started", 0)),
                    int(entry.get("finished", 0)))
            for entry in history.iter("fenced")
            if entry.get("status") == "ok" and entry.get("action") in ("off", "reboot")]


def check_fenced(fencings: Iterable[Fencing], losses: list[Loss]) -> None:
    """Fails if a node kept its power and its storage while it was counted as fenced."""
    for fencing in fencings:
        if not any(loss.node == fencing.target
                   and loss.overlaps(fencing.started, fencing.finished + 1) for loss in losses):
            raise Failure(f"fenced: {fencing.id} counts {fencing.target} as fenced, which had power"
                          f" and storage from {fencing.started} to {fencing.finished}")


def check_ended(fencings: Iterable[Fencing], spans: list[Span]) -> None:
    """Fails if a resource ran through a fencing of its node. A watchdog may act before that."""
    for fencing in fencings:
        for span in spans:
            if (span.node == fencing.target and span.begin < fencing.started
                    and span.end > fencing.finished + 1):
                raise Failure(f"fenced: {fencing.id} counts {fencing.target} as fenced at"
                              f" {fencing.finished}, where {span.resource} ran on")


def current_successes(nodes: Nodes) -> set[Fencing]:
    """What any node that answers has in its history."""
    histories = (nodes.ask(node, "fencer", "<fence-history/>") for node in nodes.names)
    return {fencing for history in histories if history is not None
            for fencing in successes(history)}
