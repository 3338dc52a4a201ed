"""The trials. Each returns the nodes that have to leave the ring and be fenced.

A sleep here is the length of a fault, or the distance between two faults.
"""
import signal
import time
from collections.abc import Callable
from random import Random

from harness import daemons
from harness.waiting import wait_until
from misleading.faults import WHOLE_NODE, cut_power, paused, saturated, without_heartbeats
from misleading.site import TOKEN_SECONDS, Site

LONGEST_PAUSE = 0.9 * TOKEN_SECONDS


def pause_length(draw: Random) -> float:
    return draw.triangular(0.5, LONGEST_PAUSE, 0.5)


def busy(site: Site, node: str, draw: Random) -> set[str]:
    dies = draw.random() < 0.5
    with saturated():
        if dies:
            cut_power(site, node)
        time.sleep(2)
    return {node} if dies else set()


def pause(site: Site, node: str, draw: Random) -> set[str]:
    with paused(site, node, WHOLE_NODE, pause_length(draw)):
        site.await_query("honest", node, LONGEST_PAUSE)
    return set()


def cut_heartbeats(site: Site, node: str, draw: Random) -> set[str]:
    with without_heartbeats(site, node, "honest"):
        time.sleep(draw.uniform(0.3, 1))
    return set()


def slow_device(site: Site, node: str, draw: Random) -> set[str]:
    site.set_device(f"slow {draw.uniform(0.3, 2):.2f}")
    cut_power(site, node)
    site.await_query("slow", node)
    site.await_log(f"{node} is off, as shown by [power]")
    return {node}


def silent_device(site: Site, node: str, draw: Random) -> set[str]:
    """The node is paused while the query runs out of time."""
    with without_heartbeats(site, node, "silent"):
        site.set_device("honest")
        time.sleep(draw.uniform(3, 4.5))
        with paused(site, node, WHOLE_NODE):
            site.await_query("honest", node, LONGEST_PAUSE)
    return set()


def second_slow(site: Site, node: str, draw: Random) -> set[str]:
    """The pause begins before the query, or before, between or after the engine's two steps."""
    slow = draw.choice([name for name in site.names if name != node])
    cut_power(site, node)
    time.sleep(draw.uniform(0, 0.55))
    with paused(site, slow, draw.choice([WHOLE_NODE, (daemons.COROSYNC,)]), pause_length(draw)):
        return {node}


def wrong_off(site: Site, node: str, _: Random) -> set[str]:
    """The node answers Corosync, so it stays."""
    with without_heartbeats(site, node, "off"):
        site.set_device("honest")
        site.await_log(f"the engine does not expel [{node}]")
    return set()


def wrong_off_paused(site: Site, node: str, _: Random) -> set[str]:
    """The node is dropped with its resources running, so it has to be fenced first."""
    site.set_device("off")
    with paused(site, node, WHOLE_NODE):
        site.await_log(f"{node} is off, as shown by [power]")
        wait_until(lambda: node in site.fenced(), 60, f"the fencing of {node}")
    return {node}


def fencer_killed(site: Site, node: str, _: Random) -> set[str]:
    """A paused Corosync holds the fencer while its own consensus time is raised."""
    first, second, *_rest = (name for name in site.names if name != node)
    fencers = daemons.find(site.backend, first, "fencer")
    with paused(site, second, (daemons.COROSYNC,)):
        cut_power(site, node)
        wait_until(lambda: site.totem(first) != site.settings, LONGEST_PAUSE,
                   f"a longer consensus time on {first}", "effect")
        daemons.send(fencers, signal.SIGKILL)
        wait_until(lambda: bool(fencers) and all(map(daemons.has_ended, fencers)), 2,
                   f"the end of the fencer of {first}", "effect")
    return {node}


TRIALS: dict[str, Callable[[Site, str, Random], set[str]]] = {
    trial.__name__.replace("_", "-"): trial
    for trial in (busy, pause, cut_heartbeats, slow_device, silent_device, second_slow, wrong_off,
                  wrong_off_paused, fencer_killed)}

# In each round of 20 trials a kind comes once, unless it is listed here.
WEIGHTS = {"pause": 4, "cut-heartbeats": 3, "second-slow": 5, "wrong-off": 3}
