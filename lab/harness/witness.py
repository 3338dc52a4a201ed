"""Which resource ran on which node, as the agent Witness and the power switch recorded it."""
import os
import shutil
import time
from pathlib import Path

from harness.namespaces import WITNESS, power_log
from harness.promises import Event, Loss, Span, check_once, spans_of

# Resources that may run on one node at a time, and a clone that runs on every node.
RESOURCES = ("w1", "w2", "w3", "w4")
CLONE = "wc"
# The power switch records a time after the node died, because it waits for the answer first.
POWER_LATENCY_SECONDS = 0.6


def begin_record(*more_files: str) -> None:
    shutil.rmtree(WITNESS, ignore_errors=True)
    os.makedirs(WITNESS)
    for name in ("log", "kills", *more_files):
        Path(WITNESS, name).touch()


def read_events(losses: list[Loss]) -> list[Event]:
    events = [Event(row.time + row.seconds, row.node, "power", "") for row in power_log()
              if row.request in ("off", "reboot") and row.answer.startswith("OK")]
    with open(f"{WITNESS}/log") as log:
        for line in log:
            at, node, what, resource = line.split()
            events.append(Event(float(at), node, what, resource))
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


def current_spans(losses: list[Loss]) -> list[Span]:
    return spans_of(read_events(losses), time.time(), on_storage=RESOURCES)


def check_witnesses(spans: list[Span]) -> None:
    check_once((span for span in spans if span.resource in RESOURCES), POWER_LATENCY_SECONDS)
