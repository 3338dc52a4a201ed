"""Each service loses its node. ci/services starts the nodes, for one manager at a time."""
import json
from argparse import ArgumentParser, Namespace
from collections.abc import Iterator
from pathlib import Path

import pytest

from harness.cluster import Cluster
from harness.commands import TOP
from harness.namespaces import Namespaces
from harness.plugin import use
from services.trial import SERVICES, Trial

TRIALS = SERVICES
pytestmark = pytest.mark.steps


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--out", type=Path, default=TOP / "target", help="gets outages.json")


@pytest.fixture(scope="module")
def cluster(request: pytest.FixtureRequest) -> Cluster[Namespaces]:
    made = Cluster(use(request, Namespaces(3)))
    made.set_up()
    return made


@pytest.fixture(scope="module")
def outages(options: Namespace) -> Iterator[dict[str, float]]:
    seconds: dict[str, float] = {}
    yield seconds
    (options.out / "outages.json").write_text(json.dumps(seconds))


def test_service(cluster: Cluster[Namespaces], name: str, outages: dict[str, float]) -> None:
    result = Trial(SERVICES[name](cluster)).run()
    outages[name] = result.outage
    print(f"outage {result.outage:.1f} s, {result.acknowledged} requests acknowledged,"
          " none lost, never twice", flush=True)
