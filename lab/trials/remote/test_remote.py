"""Remote nodes, a guest and a bundle, on the nodes of lab/trials/remote-nodes."""
import random
import time
from argparse import ArgumentParser, Namespace
from collections.abc import Callable

import pytest

from harness.plugin import use
from harness.traces import Traces
from remote import commands, faults, features, guest, scale
from remote.site import GUEST, REMOTE, Site

pytestmark = pytest.mark.steps


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--count", type=int, default=20)
    parser.add_argument("--seed", type=int, default=1)


def plan(options: Namespace) -> list[str]:
    if "scale" not in options.trials:
        return [*(options.trials or ["tools", "commands", "moves", "losses", "guest", "bundle"]),
                "memory"]
    if options.trials != ["scale"]:
        raise ValueError("scale runs alone")
    return ["scale"]


@pytest.fixture(scope="module")
def site(request: pytest.FixtureRequest, options: Namespace) -> Site:
    made = Site()
    use(request, made.backend)
    made.set_up()
    if options.trials != ["scale"]:
        made.configure()
    return made


def inject(site: Site, *steps: tuple[Callable[[Site, str], None], str]) -> None:
    for fault, node in steps:
        begun = time.time()
        fault(site, node)
        print(f"  {fault.__name__} ({node}): {time.time() - begun:.1f} s", flush=True)


def test_tools(site: Site) -> None:
    features.tools(site)


def test_commands(site: Site) -> None:
    commands.check(site)


def test_moves(site: Site) -> None:
    inject(site, (faults.connection_moves, "node4"), (faults.connection_moves, "node6"),
           (faults.executor_dies, "node5"), (faults.stops_in_order, "node4"),
           (faults.stops_in_order, "node6"))


def test_losses(site: Site) -> None:
    inject(site, (faults.power_fails, "node6"), (faults.cable_fails, "node4"),
           (faults.host_fails, "node5"), (faults.fails_while_empty, "node5"))


def test_guest(site: Site) -> None:
    if GUEST not in site.homes:
        guest.add(site)
    inject(site, *((fault, GUEST) for fault in guest.ALL))


def test_faults(site: Site, options: Namespace) -> None:
    if GUEST not in site.homes:
        guest.add(site)
    draw = random.Random(options.seed)
    inject(site, *((fault, GUEST if fault in guest.ALL else draw.choice(REMOTE))
                   for fault in draw.choices([*faults.ALL, *guest.ALL], k=options.count)))
    Traces().finish()


def test_bundle(site: Site) -> None:
    features.bundle(site)


def test_scale(site: Site, options: Namespace) -> None:
    scale.measure(site, options.count)


def test_memory(site: Site) -> None:
    memory = site.script("node6", "grep ^Pss: /proc/$(cat /run/remote.pid)/smaps_rollup")
    print(f"systoled remote: {int(memory.split()[1]) // 1024} MB")
