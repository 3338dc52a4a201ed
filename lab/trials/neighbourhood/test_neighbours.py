"""The programs around Pacemaker, on clean Debian nodes. Each trial has new machines."""
from collections.abc import Callable
from pathlib import Path

import pytest

from harness.debian import Machines
from harness.machines import table
from harness.plugin import use
from neighbourhood import arbiters, front_ends, remote, sbd
from neighbourhood.disks import Disks
from neighbourhood.site import Site

Boot = Callable[[int, bool], Site]  # so many machines, with or without Pacemaker
WITH_PACEMAKER, WITHOUT_PACEMAKER = True, False


@pytest.fixture(scope="module")
def disks(disk: Path) -> Disks:
    return Disks(disk)


@pytest.fixture
def boot(request: pytest.FixtureRequest, disks: Disks) -> Boot:
    def site(count: int, with_pacemaker: bool) -> Site:
        debian, work = disks.tree(with_pacemaker), disks.work / request.node.name
        work.mkdir()
        machines = use(request, Machines(table(count), work))
        machines.start(debian, [])
        return Site(machines)

    return site


def test_sbd(boot: Boot) -> None:
    sbd.with_disk(boot(2, WITH_PACEMAKER))


def test_sbd_without_disks(boot: Boot) -> None:
    sbd.without_disks(boot(3, WITH_PACEMAKER))


def test_remote(boot: Boot) -> None:
    remote.run(boot(5, WITH_PACEMAKER))


def test_pcs(boot: Boot) -> None:
    front_ends.pcs_alone(boot(3, WITHOUT_PACEMAKER))


def test_replacement(boot: Boot) -> None:
    front_ends.replacement(boot(2, WITH_PACEMAKER))


def test_qdevice(boot: Boot) -> None:
    arbiters.quorum_device(boot(3, WITHOUT_PACEMAKER))


def test_booth(boot: Boot) -> None:
    arbiters.booth(boot(3, WITH_PACEMAKER))
