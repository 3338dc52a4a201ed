"""Checks the promises of ARCHITECTURE.md on records of agents, equipment and clients.

  once    (1) a resource that may run once never ran on two nodes at the same time
  fenced  (2) a node that counts as fenced had lost its power or its storage
  kept    (3) each acknowledged write is still there
"""
import threading
import xml.etree.ElementTree as ET
from collections.abc import Callable, Collection, Iterable, Sequence, Set
from dataclasses import dataclass
from typing import NamedTuple, Self

from harness.waiting import Failure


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


@dataclass
class Loss:
    """A time during which a node had no power or no storage. `end` is None while that lasts."""

    node: str
    what: str  # power or storage
    begin: float
    end: float | None = None

    def overlaps(self, begin: float, end: float) -> bool:
        return self.begin <= end and (self.end is None or self.end >= begin)


class Fencing(NamedTuple):
    """An operation in the fencers' history. Times are whole seconds."""

    id: str
    target: str
    started: int
    finished: int


def spans_of(events: Iterable[Event], now: float, on_storage: Collection[str] = ()) -> list[Span]:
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
        active = {key for key in started if key[0] not in on_storage or key[1] not in cut_off}
        spans += [Span(*key, begins.pop(key), at) for key in sorted(begins.keys() - active)]
        begins |= {key: at for key in sorted(active - begins.keys())}
    return spans + [Span(*key, begin, now) for key, begin in begins.items()]


def check_once(spans: Iterable[Span], latency: float = 0) -> None:
    """Fails if a resource ran on two nodes. The end of a span is recorded up to `latency` late."""
    last: dict[tuple[str, str], float] = {}  # until when a resource ran on a node
    for span in sorted(spans, key=lambda span: span.begin):
        for (resource, node), end in last.items():
            if resource == span.resource and node != span.node and span.begin < end - latency:
                raise Failure(f"once: {resource} ran on {node} until {end:.3f}"
                              f" and on {span.node} from {span.begin:.3f}")
        key = (span.resource, span.node)
        last[key] = max(span.end, last.get(key, 0))


def holders(events: Iterable[Event]) -> dict[str, str]:
    """The node on which each resource runs after the events. Fails if one has run on two."""
    spans = spans_of(events, float("inf"))
    check_once(spans)
    return {span.resource: span.node for span in spans if span.end == float("inf")}


class Observer:
    """Watches resources whose agents keep no record. `look` names those that run twice now."""

    def __init__(self, look: Callable[[], Iterable[str]], pause: float) -> None:
        self.look, self.pause = look, pause
        self.twice: set[str] = set()
        self.error: Exception | None = None
        self.over = threading.Event()
        self.thread = threading.Thread(target=self.observe, daemon=True)

    def __enter__(self) -> Self:
        self.thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.over.set()
        self.thread.join()

    def observe(self) -> None:
        try:
            while not self.over.wait(self.pause):
                self.twice |= set(self.look())
        except Exception as error:
            self.error = error

    def check(self) -> None:
        if self.twice:
            raise Failure(f"once: these ran twice: {', '.join(sorted(self.twice.copy()))}")
        if self.error:
            raise self.error


def successes(history: ET.Element) -> list[Fencing]:
    return [Fencing(str(entry.get("id")), str(entry.get("target")), int(entry.get("started", 0)),
                    int(entry.get("finished", 0)))
            for entry in history.iter("fenced")
            if entry.get("status") == "ok" and entry.get("action") in ("off", "reboot")]


def check_fenced(fencings: Iterable[Fencing], losses: Sequence[Loss]) -> None:
    """Fails if a node kept its power and its storage while it was counted as fenced."""
    for fencing in fencings:
        if not any(loss.node == fencing.target
                   and loss.overlaps(fencing.started, fencing.finished + 1) for loss in losses):
            raise Failure(f"fenced: {fencing.id} counts {fencing.target} as fenced, which had power"
                          f" and storage from {fencing.started} to {fencing.finished}")


def check_ended(fencings: Iterable[Fencing], spans: Sequence[Span]) -> None:
    """Fails if a resource ran through a fencing of its node. A watchdog may act before that."""
    for fencing in fencings:
        for span in spans:
            if (span.node == fencing.target and span.begin < fencing.started
                    and span.end > fencing.finished + 1):
                raise Failure(f"fenced: {fencing.id} counts {fencing.target} as fenced at"
                              f" {fencing.finished}, where {span.resource} ran on")


def check_kept(acknowledged: Set[object], found: Set[object], where: str) -> None:
    if lost := sorted(map(str, acknowledged - found)):
        raise Failure(f"kept: {where} has lost {len(lost)} acknowledged writes,"
                      f" such as {', '.join(lost[:5])}")
