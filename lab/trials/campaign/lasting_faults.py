"""Faults that stay until an administrator repairs them, also across reboots of their node."""
import random
import signal
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from campaign import device_faults
from campaign.actions import Actions, Undo, nothing
from campaign.faults import fill_disk, mute, protect_disk
from campaign.switchboard import Trouble
from campaign.wiring import UNITS
from harness import daemons
from harness.daemons import COROSYNC
from harness.namespaces import WITNESS


class Sickness(NamedTuple):
    cure: Undo
    keep: Callable[[], None] = nothing  # called several times per second; renews the fault


# Injects the fault on a node, and proves that it took effect.
LastingFault = Callable[[Actions, str, random.Random], Sickness]
LASTING: dict[str, LastingFault] = {}

# With these the node keeps its vote in Corosync, so another node may be lost as well.
KEEP_THE_VOTE = {"disk_hangs", "disk_stays_full", "disk_stays_read_only", "device_stays_silent"}


def lasting(function: LastingFault) -> LastingFault:
    LASTING[function.__name__] = function
    return function


@lasting
def disk_hangs(on: Actions, node: str, draw: random.Random) -> Sickness:
    disk = on.disks[node]

    def keep() -> None:
        with disk.lock:
            if daemons.find(on.nodes, node, "executor"):  # the node has booted
                disk.freeze()

    on.mark(f"the disk of {node} hangs")
    disk.freeze()
    on.prove(disk.hangs, f"a write on {node} to hang")
    return Sickness(disk.thaw, keep)


@lasting
def disk_stays_full(on: Actions, node: str, draw: random.Random) -> Sickness:
    return Sickness(fill_disk(on, node), on.disks[node].fill)


@lasting
def disk_stays_read_only(on: Actions, node: str, draw: random.Random) -> Sickness:
    return Sickness(protect_disk(on, node))


def stays_paused(on: Actions, node: str, name: str) -> Sickness:
    def keep() -> None:
        daemons.send(daemons.find(on.nodes, node, name), signal.SIGSTOP)

    return Sickness(on.pause(node, name), keep)


@lasting
def corosync_stays_paused(on: Actions, node: str, draw: random.Random) -> Sickness:
    return stays_paused(on, node, COROSYNC)


@lasting
def daemon_stays_paused(on: Actions, node: str, draw: random.Random) -> Sickness:
    return stays_paused(on, node, draw.choice(daemons.ROLES))


@lasting
def daemon_cannot_start(on: Actions, node: str, draw: random.Random) -> Sickness:
    """A folder stands in the place of the daemon's socket."""
    role = draw.choice(daemons.ROLES[:-1])
    socket = f"/run/systole/{role}.sock"
    seen: set[int] = set()

    def keep() -> None:
        if not Path(f"/proc/{on.nodes.pid(node)}/root{socket}").is_dir():
            on.shell(node, f"rm -f {socket}; mkdir -p {socket}/content")

    def successor_has_ended() -> bool:
        seen.update(daemons.find(on.nodes, node, role))
        return any(map(daemons.has_ended, seen))

    on.mark(f"the {role} of {node} cannot start")
    keep()
    on.kill(node, role)
    on.prove(successor_has_ended, f"a start of the {role} to fail", node)
    return Sickness(lambda: on.shell(node, f"rm -r {socket}"), keep)


@lasting
def stays_mute(on: Actions, node: str, draw: random.Random) -> Sickness:
    return Sickness(mute(on, node))


@lasting
def agents_never_end(on: Actions, node: str, draw: random.Random) -> Sickness:
    on.mark(f"no agent ends on {node}")
    on.trouble_agents(f"hang-on-{node}")
    return Sickness(Path(WITNESS, f"hang-on-{node}").unlink)


@lasting
def device_stays_silent(on: Actions, node: str, draw: random.Random) -> Sickness:
    """The first device of every node never answers. The node loses its power to show it."""
    return Sickness(device_faults.lose(on, node, Trouble("silent", UNITS[:1])))
