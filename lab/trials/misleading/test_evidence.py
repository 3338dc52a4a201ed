"""Tries to mislead recovery on evidence, on one cluster and in an order that the seed decides."""
from argparse import ArgumentParser, Namespace
from collections.abc import Iterator
from random import Random

import pytest

from harness.plugin import use
from harness.traces import Traces
from misleading.site import Site
from misleading.trials import TRIALS, WEIGHTS

pytestmark = pytest.mark.steps


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--count", type=int, default=20)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--nodes", type=int, default=3, choices=range(2, 17))


def plan(options: Namespace) -> list[str]:
    possible = [name for name in TRIALS if options.nodes > 2 or name != "fencer-killed"]
    if set(options.trials) - set(possible):
        raise ValueError("fencer-killed needs three nodes")
    kinds = options.trials or [name for name in possible for _ in range(WEIGHTS.get(name, 1))]
    order = Random(options.seed)
    return [name for _ in range(0, options.count, len(kinds))
            for name in order.sample(kinds, len(kinds))][:options.count]


@pytest.fixture(scope="module")
def site(request: pytest.FixtureRequest, options: Namespace) -> Iterator[Site]:
    made = Site(options.nodes)
    use(request, made.backend)
    traces = Traces()
    traces.switch_on()
    made.start()
    yield made
    traces.finish()


def test_fault(site: Site, name: str, options: Namespace) -> None:
    draw = Random(f"{options.seed} {next(site.numbers)}")
    node = draw.choice(site.names)
    site.note(f"{name} of {node}, with --seed {options.seed}")
    site.begin_trial()
    lost = TRIALS[name](site, node, draw)
    site.set_device("honest")
    for each in lost:
        site.await_return(each)
    site.rest()
    site.judge(lost)
    site.note(f"{site.logged().count('Forcing into GATHER state')} forced steps")
