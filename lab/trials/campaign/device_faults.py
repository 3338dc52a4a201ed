"""Faults of the fencing equipment.

A device keeps its trouble until the cluster has recovered, so another device or another topology
level has to fence. A lie is recoverable only if another device of the same level does its work.
"""
import random
import time

from campaign.actions import Actions, Undo
from campaign.registry import fault
from campaign.switchboard import ORDERS, Trouble
from campaign.wiring import DEVICES, STORAGE, UNITS

# The storage switch works for these, or no node could use its storage again.
OFF_ONLY = ("off",)


def lose(on: Actions, node: str, trouble: Trouble, by_cable: bool = False) -> Undo:
    """Makes the cluster fence a node, and waits until an order has met the trouble."""
    begin(on, trouble)
    if by_cable:
        on.unplug(node)
    undo = (lambda: on.heal([node])) if by_cable else on.power(node)
    prove_met(on)
    return undo


def begin(on: Actions, trouble: Trouble) -> None:
    on.mark(f"{', '.join(trouble.devices)}: {trouble.kind} for {', '.join(trouble.orders)}")
    on.switchboard.set_trouble(trouble)


def prove_met(on: Actions) -> None:
    on.prove(lambda: on.switchboard.met > 0, "an order to meet the trouble of the equipment")


def with_two_supplies(on: Actions, draw: random.Random) -> str:
    return on.victim(draw, on.switchboard.equipment.wiring.has_two_supplies)


def break_one(on: Actions, draw: random.Random, kind: str) -> Undo:
    """Breaks a device of the node's first level. No order would reach the others."""
    node = on.victim(draw)
    device = draw.choice(on.switchboard.equipment.wiring.levels(node)[0])
    orders = OFF_ONLY if device == STORAGE else ORDERS
    return lose(on, node, Trouble(kind, (device,), orders), draw.random() < 0.5)


@fault
def fence_fails_first(on: Actions, draw: random.Random) -> Undo:
    return lose(on, on.victim(draw), Trouble("failing", once=True))


@fault
def slow_fence(on: Actions, draw: random.Random) -> Undo:
    return lose(on, on.victim(draw), Trouble("slow", DEVICES, seconds=draw.uniform(0.5, 3)))


@fault
def device_fails(on: Actions, draw: random.Random) -> Undo:
    return break_one(on, draw, "failing")


@fault
def device_silent(on: Actions, draw: random.Random) -> Undo:
    return break_one(on, draw, "silent")


@fault
def storage_lies(on: Actions, draw: random.Random) -> Undo:
    """The storage switch reports `off` and cuts nothing. The power units do turn the node off."""
    trouble = Trouble("lying", (STORAGE,), OFF_ONLY)
    return lose(on, with_two_supplies(on, draw), trouble, draw.random() < 0.5)


@fault
def unit_lies(on: Actions, draw: random.Random) -> Undo:
    """A power unit reports `off` and leaves the node on. The storage switch does cut the node off.

    The node has to stop its cluster when it meets the others again. An administrator reboots it.
    """
    wiring = on.switchboard.equipment.wiring
    node = with_two_supplies(on, draw)
    # An earlier fault may have left one of its outlets off. Then the node would lose its power.
    on.switchboard.equipment.turn_on(wiring.plugs(node), node)
    begin(on, Trouble("lying", (draw.choice(UNITS),), OFF_ONLY))
    on.cut_until_fenced(node)
    prove_met(on)
    time.sleep(draw.uniform(0, 3))
    on.heal([node])
    on.wait_until_stopped(node)
    return lambda: on.reboot(node)
