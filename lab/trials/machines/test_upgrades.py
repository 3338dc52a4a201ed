"""Changes the software of three clean Debian nodes while a client uses their web server.

takeover   from Debian's Pacemaker to Systole and back
update     from the last release to this build; then the packages are removed
With kills, the command is killed in each of its steps and run again.
"""
from argparse import ArgumentParser, Namespace
from pathlib import Path

import pytest

from harness.debian import Machines
from harness.machines import table
from harness.plugin import use
from harness.releases import released
from harness.software import DEBIAN, debian_archive, make_packages
from harness.web_cluster import WebCluster
from machines import takeover, update

NEEDED = ("pacemaker, pacemaker-cli-utils, fping, resource-agents, fence-agents, ipmitool,"
          " nginx-light, rpm")
# In Debian 13 each fence agent is a package, and all of them need the libraries of several clouds.
SPLIT_AGENTS = (NEEDED.replace("fence-agents", "fence-agents-ipmilan"), "fence-agents")
ROUNDS = {"no": [False], "yes": [True], "both": [False, True]}

pytestmark = pytest.mark.steps


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--kills", choices=ROUNDS, default="both")


def plan(options: Namespace) -> list[str]:
    """The update removes Pacemaker, so it comes last."""
    return sorted(options.trials or ["takeover", "update"])


@pytest.fixture(scope="module")
def cluster(request: pytest.FixtureRequest, disk: Path, options: Namespace) -> WebCluster:
    machines = use(request, Machines(table(), disk))
    new = make_packages(disk)[0].rename(disk / "new.deb")
    old = released() if "update" in options.trials else []
    needed, without = (NEEDED, "") if DEBIAN == "12" else SPLIT_AGENTS
    machines.install(debian_archive(needed, disk, without), [new, *old])
    return WebCluster(machines)


def test_takeover(cluster: WebCluster, options: Namespace) -> None:
    takeover.run(cluster, ROUNDS[options.kills])


def test_update(cluster: WebCluster, options: Namespace) -> None:
    if not released():
        pytest.skip("this copy has no history with the last release")
    update.run(cluster, ROUNDS[options.kills])
