"""Trials on nodes with their own kernels. Each has new nodes."""
import platform
from argparse import ArgumentParser, Namespace
from collections.abc import Callable
from pathlib import Path

import pytest

from harness.kernels import Kernels, install_system
from harness.machines import memory_disk
from harness.plugin import use
from kernels import gfs2, hogs, nfs, power, watchdog
from kernels.recipe import KernelSite
from kernels.site import Site
from recipes.page import Page

Boot = Callable[[int], Site]

pytestmark = pytest.mark.skipif(platform.machine() != "x86_64",
                                reason="Debian has User-mode Linux only for x86")


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--count", type=int, default=20, help="losses of power")
    parser.add_argument("--nodes", type=int, default=2, help="that lose their power")
    parser.add_argument("--slow", action="store_true",
                        help="stretch the timeouts and intervals of a recipe, for a busy machine")


@pytest.fixture(scope="module")
def system(disk: Path) -> Path:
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


def follow(request: pytest.FixtureRequest, page: Page, run: Callable[[KernelSite], None],
           client: bool = False) -> None:
    request.getfixturevalue("disk")
    system = install_system(use(request, memory_disk()), page.installations())
    site = KernelSite(use(request, Kernels(2, system, use(request, memory_disk()), client)))
    site.backend.start()
    site.set_up_for(page)
    if request.getfixturevalue("options").slow:
        site.slow_down()
    run(site)
    page.check_all_followed()


def test_nfs(request: pytest.FixtureRequest) -> None:
    follow(request, Page("nfs"), nfs.run, client=True)


def test_gfs2(request: pytest.FixtureRequest) -> None:
    follow(request, Page("gfs2"), gfs2.run)


def test_memory_hog(boot: Boot) -> None:
    hogs.memory(boot(1), swap=False)


def test_memory_hog_with_swap(boot: Boot) -> None:
    hogs.memory(boot(1), swap=True)


def test_cpu_hog(boot: Boot) -> None:
    hogs.processor(boot(1))
