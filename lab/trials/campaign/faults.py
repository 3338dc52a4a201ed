"""The kinds of faults. Each function injects one and returns what ends it.

All that a fault chooses comes from its random generator, so that a seed gives the same faults.
"""
import errno
import random
import time

from campaign.actions import Actions, Undo, nothing
from campaign.registry import fault
from harness import daemons, network
from harness.daemons import COROSYNC, ROLES
from harness.witness import RESOURCES


def node_with(on: Actions, draw: random.Random, process: str) -> str:
    return on.victim(draw, lambda node: daemons.find(on.nodes, node, process))


def dc_or_any(on: Actions, draw: random.Random) -> str:
    return on.nodes.dc() or on.victim(draw)


def lasts(undo: Undo, seconds: float) -> Undo:
    time.sleep(seconds)
    return undo


@fault
def kill_role(on: Actions, draw: random.Random) -> Undo:
    role = draw.choice(ROLES)
    on.kill(node_with(on, draw, role), role)
    return nothing


@fault
def stop_role(on: Actions, draw: random.Random) -> Undo:
    role = draw.choice(ROLES[:-1])
    return lasts(on.pause(node_with(on, draw, role), role), draw.uniform(0.5, 8))


@fault
def kill_corosync(on: Actions, draw: random.Random) -> Undo:
    node = node_with(on, draw, COROSYNC)
    on.kill(node, COROSYNC)
    # systemd restarts Corosync on a real node. The lab's nodes have no systemd. A node that has
    # just booted starts Corosync itself, and Systole after it.
    return lambda: on.shell(node, "[ ! -e /run/systole/keeper.pid ] || pidof corosync || corosync")


@fault
def stop_corosync(on: Actions, draw: random.Random) -> Undo:
    return lasts(on.pause(node_with(on, draw, COROSYNC), COROSYNC), draw.uniform(0.5, 6))


@fault
def power(on: Actions, draw: random.Random) -> Undo:
    return on.power(on.victim(draw))


@fault
def power_dc(on: Actions, draw: random.Random) -> Undo:
    return on.power(dc_or_any(on, draw))


@fault
def power_two(on: Actions, draw: random.Random) -> Undo:
    first = on.victim(draw)
    on.power(first)
    time.sleep(draw.uniform(0, 4))
    return on.power(on.victim(draw, lambda node: node != first))


@fault
def cut(on: Actions, draw: random.Random) -> Undo:
    return on.cut(on.victim(draw, network.is_plugged), draw)


@fault
def cut_dc(on: Actions, draw: random.Random) -> Undo:
    return on.cut(dc_or_any(on, draw), draw)


@fault
def cut_all(on: Actions, draw: random.Random) -> Undo:
    for node in on.nodes.names:
        on.unplug(node)
    return lasts(lambda: on.heal(on.nodes.names), draw.uniform(0.5, 4))


@fault
def cut_link(on: Actions, draw: random.Random) -> Undo:
    """Cuts one of a node's two links. The other one carries the traffic."""
    node, link = on.victim(draw, network.is_plugged), draw.randrange(2)
    on.mark(f"cut link {link} of {node}")
    network.set_link(node, link, "down")
    on.prove(lambda: not network.is_plugged(node, link), f"link {link} of {node} to be down")
    return lasts(lambda: network.set_link(node, link, "up"), draw.uniform(1, 8))


def mute(on: Actions, node: str) -> Undo:
    on.mark(f"nothing that {node} sends arrives")
    return on.shape(node, "bfifo", "limit", "1")


@fault
def one_direction(on: Actions, draw: random.Random) -> Undo:
    return lasts(mute(on, on.victim(draw, network.is_plugged)), draw.uniform(0.5, 6))


@fault
def slow_network(on: Actions, draw: random.Random) -> Undo:
    node = on.victim(draw, network.is_plugged)
    on.mark(f"{node} sends slowly")
    rate = f"{draw.choice([200, 500, 2000])}kbit"
    return lasts(on.shape(node, "tbf", "rate", rate, "burst", "3kb", "latency", "100ms"),
                 draw.uniform(1, 5))


@fault
def lossy_network(on: Actions, draw: random.Random) -> Undo:
    node = on.victim(draw, network.is_plugged)
    on.mark(f"packets that {node} sends in bursts are lost")
    rate = f"{draw.choice([300, 1000])}kbit"
    return lasts(on.shape(node, "tbf", "rate", rate, "burst", "2kb", "limit", "3000"),
                 draw.uniform(1, 5))


@fault
def clock_step(on: Actions, draw: random.Random) -> Undo:
    """Sets the wall clock of a node's daemons and resets it later. No guarantee depends on it."""
    node = node_with(on, draw, "executor")
    step = draw.choice([-86400, -3600, -5, 5, 3600, 86400])
    on.mark(f"the clock of {node} is set by {step:+d} s")
    on.set_clock(node, step)

    def is_set() -> bool:
        return any("libfaketime" in daemons.read(pid, "maps")
                   and daemons.read(pid, "root/run/systole/clock") == f"{step:+d}\n"
                   for pid in daemons.find(on.nodes, node, "executor"))

    on.prove(is_set, f"the daemons of {node} to read the new time", node)
    if draw.random() < 0.5:
        on.power(on.victim(draw))
    else:
        time.sleep(draw.uniform(2, 6))
    return lambda: on.set_clock(node, 0)


def fill_disk(on: Actions, node: str) -> Undo:
    disk = on.disks[node]

    def is_full() -> bool:
        disk.fill()
        return disk.write_error() == errno.ENOSPC

    on.mark(f"the disk of {node} is full")
    on.prove(is_full, f"a write on {node} to find no space")
    return disk.empty


def protect_disk(on: Actions, node: str) -> Undo:
    disk = on.disks[node]
    on.mark(f"the disk of {node} is read-only")
    disk.protect(True)
    on.prove(lambda: disk.write_error() == errno.EPERM, f"a write on {node} to be refused")
    return lambda: disk.protect(False)


def node_with_a_good_disk(on: Actions, draw: random.Random) -> str:
    return on.victim(draw, lambda node: on.disks[node].write_error() == 0)


@fault
def full_disk(on: Actions, draw: random.Random) -> Undo:
    return lasts(fill_disk(on, node_with_a_good_disk(on, draw)), draw.uniform(1, 6))


@fault
def read_only_disk(on: Actions, draw: random.Random) -> Undo:
    return lasts(protect_disk(on, node_with_a_good_disk(on, draw)), draw.uniform(1, 5))


@fault
def monitor_fails(on: Actions, draw: random.Random) -> Undo:
    return on.monitor("fail", draw.choice(RESOURCES), draw.uniform(2, 6))


@fault
def monitor_hangs(on: Actions, draw: random.Random) -> Undo:
    return on.monitor("hang", draw.choice(RESOURCES), draw.uniform(4, 14))


@fault
def configuration(on: Actions, draw: random.Random) -> Undo:
    """Moves one resource and stops another while a node loses its power."""
    moved, resting = draw.sample(RESOURCES, 2)
    home = draw.choice(on.nodes.names)
    on.mark(f"{moved} moves to {home}, {resting} stops")
    on.change("<modify section='constraints' create='true'>"
              f"<rsc_location id='faults-l' rsc='{moved}' node='{home}' score='500'/></modify>")
    on.change(f"<modify section='resources' create='true'><primitive id='{resting}'>"
              f"<meta_attributes id='{resting}-faults'>"
              f"<nvpair id='{resting}-role' name='target-role' value='Stopped'/>"
              "</meta_attributes></primitive></modify>")
    time.sleep(draw.uniform(0, 2))
    on.power(on.victim(draw))
    time.sleep(draw.uniform(0, 3))

    def undo() -> None:
        on.change("<delete section='resources'>"
                  f"<meta_attributes id='{resting}-faults'/></delete>")
        on.change("<delete section='constraints'><rsc_location id='faults-l'/></delete>")

    return undo
