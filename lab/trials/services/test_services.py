"""Each service loses its node. ci/services starts the nodes, for one manager at a time."""
from argparse import ArgumentParser, Namespace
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
    parser.add_argument("--out", type=Path, default=TOP / "target", help="gets windows.tsv")
    parser.add_argument("--power", action="store_true", help="the node loses its power")


@pytest.fixture(scope="module")
def cluster(request: pytest.FixtureRequest, options: Namespace) -> Cluster[Namespaces]:
    made = Cluster(use(request, Namespaces(3)))
    made.set_up()
    if options.power:  # as `cluster setup` does; Pacemaker has no such option, and ignores it
        made.option("recovery-on-evidence", "true")
    return made


def test_service(cluster: Cluster[Namespaces], name: str, options: Namespace) -> None:
    result = Trial(SERVICES[name](cluster), options.power).run()
    with open(options.out / "windows.tsv", "a", encoding="utf-8") as windows:
        print(name, result.last_answer, result.first_answer, sep="\t", file=windows)
    print(f"outage {result.first_answer - result.last_answer:.1f} s,"
          f" {result.acknowledged} requests acknowledged, none lost, never twice", flush=True)
