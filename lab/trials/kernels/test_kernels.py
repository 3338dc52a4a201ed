"""Trials on nodes with their own kernels. Each has new nodes."""
import platform
from collections.abc import Callable
from pathlib import Path

import pytest

from harness.kernels import Kernels, install_system
from harness.machines import memory_disk
from harness.plugin import use
from kernels import watchdog
from kernels.site import Site

Boot = Callable[[int], Site]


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
