"""Trials on nodes with their own kernels. Each has new nodes."""
import platform
from argparse import ArgumentParser, Namespace
from collections.abc import Callable
from pathlib import Path

import pytest

from harness.kernels import Kernels, install_system
from harness.machines import memory_disk
from harness.plugin import use
from kernels import hogs, power, storage, watchdog
from kernels.site import Site

Boot = Callable[[int], Site]


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--count", type=int, default=20, help="losses of power")
    parser.add_argument("--nodes", type=int, default=2, help="that lose their power")


@pytest.fixture(scope="module")
def system(disk: Path) -> Path:
    if platform.machine() != "x86_64":
        pytest.skip("Debian has User-mode Linux only for x86")
    return install_system(disk)


@pytest.fixture
def boot(request: pytest.FixtureRequest, system: Path) -> Boot:
    def site(count: int) -> Site:
        made = Site(use(request, Kernels(count, system, use(request, memory_disk()))))
        made.backend.start()
        made.note("the nodes have booted")
        return made

    return site


def test_watchdog(boot: Boot) -> None:
    watchdog.trial(boot(3))


def test_power(boot: Boot, options: Namespace) -> None:
    power.trial(boot(options.nodes), options.count)


def test_storage(boot: Boot) -> None:
    storage.trial(boot(2))


def test_memory_hog(boot: Boot) -> None:
    hogs.memory(boot(1), swap=False)


def test_memory_hog_with_swap(boot: Boot) -> None:
    hogs.memory(boot(1), swap=True)


def test_cpu_hog(boot: Boot) -> None:
    hogs.processor(boot(1))
