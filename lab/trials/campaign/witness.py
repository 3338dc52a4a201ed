"""Which resource ran on which node, and when, as agents and the power switch recorded it."""
import time
from typing import NamedTuple

from campaign.equipment import Loss
from campaign.lab import POWER_LOG, RESOURCES, WITNESS, Failure

# The power switch records a time after the node died, because it waits for the answer first.
POWER_LATENCY_SECONDS = 0.6


class Event(NamedTuple):
    at: float
    node: str
    what: str  # start, stop, power (lost), cut (from the storage) or access (to it)
    resource: str


class Span(NamedTuple):
    resource: str
    node: str
    begin: float
    end: float


def read_events(losses: list[Loss]) -> list[Event]:
    events = []
    with open(f"{WITNESS}/log") as log:
        for line in log:
            at, node, what, resource = line.split()
            events.append(Event(float(at), node, what, resource))
    with open(POWER_LOG) as log:
        for line in log:
            at, what, node, took, answer = line.rstrip("\n").split("\t")
            if what in ("off", "reboot") and answer.startswith("OK"):
                events.append(Event(float(at) + float(took) / 1e3, node, "power", ""))
    with open(f"{WITNESS}/kills") as log:
        for line in log:
            at, node = line.split()
            events.append(Event(float(at), node, "power", ""))
    for loss in losses:
        if loss.what == "storage":
            events.append(Event(loss.begin, loss.node, "cut", ""))
            if loss.end is not None:
                events.append(Event(loss.end, loss.node, "access", ""))
    return sorted(events)


def spans_of(events: list[Event], now: float) -> list[Span]:
    """When each resource ran and could do harm.

    A span ends with a stop or with the node's power. A resource that needs the storage does no harm
    while its node is cut off from it.
    """
    spans = []
    begins: dict[tuple[str, str], float] = {}
    started: set[tuple[str, str]] = set()
    cut_off: set[str] = set()
    for at, node, what, resource in events:
        match what:
            case "start":
                started.add((resource, node))
            case "stop":
                started.discard((resource, node))
            case "power":
                started = {key for key in started if key[1] != node}
            case "cut":
                cut_off.add(node)
            case "access":
                cut_off.discard(node)
        active = {key for key in started if key[0] not in RESOURCES or key[1] not in cut_off}
        spans += [Span(*key, begins.pop(key), at) for key in sorted(begins.keys() - active)]
        begins |= {key: at for key in sorted(active - begins.keys())}
    return spans + [Span(*key, begin, now) for key, begin in begins.items()]


def current_spans(losses: list[Loss]) -> list[Span]:
    return spans_of(read_events(losses), time.time())


def check_once(spans: list[Span]) -> None:
    """Fails if a resource that may run once ran on two nodes at the same time."""
    last: dict[tuple[str, str], float] = {}  # until when a resource ran on a node
    for span in sorted(spans, key=lambda span: span.begin):
        if span.resource not in RESOURCES:
            continue
        for (resource, node), end in last.items():
            if resource == span.resource and node != span.node \
                    and span.begin < end - POWER_LATENCY_SECONDS:
                raise Failure(f"once: {resource} ran on {node} until {end:.3f}"
                              f" and on {span.node} from {span.begin:.3f}")
        key = (span.resource, span.node)
        last[key] = max(span.end, last.get(key, 0))
