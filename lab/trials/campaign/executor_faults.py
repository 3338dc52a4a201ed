"""The two faults that make an executor lose track of its agents, overlapping on one node."""
import random
import resource
import time
from pathlib import Path

from campaign.actions import Actions, Undo
from campaign.registry import fault
from harness.namespaces import WITNESS
from harness.waiting import wait_until
from harness.witness import RESOURCES

# Bytes that a file may have: enough for the lock of a socket, too few for a journal. With none
# /run is full as well, and no executor can start.
ROOM = 64
# Seconds that such a node is left alone: longer than the DC waits for a start (15 + 60).
WITHOUT_EXECUTOR = 85


@fault
def kill_executor_on_full_disk(on: Actions, draw: random.Random) -> Undo:
    """A resource crashes. Its new start hangs, the disk fills up, and the executor is killed.

    The start goes on when the resource runs elsewhere, unless the cluster has ended it.
    """
    name = draw.choice(RESOURCES)

    def places() -> list[str]:
        return on.nodes.places(name)

    on.anywhere("crm_resource", "--wait")
    wait_until(lambda: bool(places()), on.bound, f"{name} to run")
    node, early = places()[0], draw.random() < 0.5
    room = 0 if draw.random() < 0.04 else ROOM
    hold, held = Path(WITNESS, f"hold-{name}-{node}"), Path(WITNESS, "held")
    on.mark(f"the disk of {node} is full {'before' if early else 'during'} a start of {name}")
    if early:
        on.limit_files(node, room)
    hold.touch()
    on.crash_resource(node, name)
    wait_until(lambda: held.exists() or bool(places()), on.bound, f"a start of {name}")
    hold.unlink(missing_ok=True)
    on.limit_files(node, room)
    on.kill(node, "executor")
    if room == 0 and held.exists():
        on.mark(f"no executor can start on {node}")
        time.sleep(WITHOUT_EXECUTOR)
        held.unlink()
        on.limit_files(node, ROOM)
    wait_until(lambda: bool(places()), on.bound, f"{name} to run again")
    held.unlink(missing_ok=True)
    time.sleep(draw.uniform(0.2, 2))

    def undo() -> None:
        on.limit_files(node, resource.RLIM_INFINITY)
        on.anywhere("crm_resource", "--cleanup")

    return undo
