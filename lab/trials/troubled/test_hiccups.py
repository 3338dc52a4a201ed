"""A hiccup costs no failover, and a lasting fault still does. lab/trials/hiccups has the nodes."""
import time
from argparse import ArgumentParser, Namespace
from collections.abc import Iterator
from contextlib import ExitStack

import pytest

from harness.figures import spread
from harness.plugin import use
from harness.waiting import Failure, expect, wait_until
from troubled.site import IGNORED, INTERVAL, MONITOR_TIMEOUT, PAUSE, STOP_TIMEOUT, Site

pytestmark = pytest.mark.steps
# For the plan, the fencing, the check of the file system and the start of the database.
RECOVERY_SECONDS = 30
CRASHES = 5


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--peer", action="store_true", help="the nodes run Pacemaker")


def plan(options: Namespace) -> list[str]:
    return list(options.trials or (["disk", "mount"] if options.peer else
                                   ["disk", "crash", "mount", "lasting-mount", "lasting-hang"]))


@pytest.fixture(scope="module")
def site(request: pytest.FixtureRequest) -> Iterator[Site]:
    with ExitStack() as cleanup:
        made = Site(cleanup)
        use(request, made.backend)
        made.configure()
        yield made


def other_than(site: Site, node: str) -> str:
    return next(name for name in site.names if name != node)


def set_option(site: Site, name: str, value: str) -> None:
    """Of the database's monitor."""
    site.run(f"systole resource update db --op 'monitor {name}={value}' --wait")


def await_server(site: Site, node: str, seconds: float) -> float:
    begun = time.monotonic()
    wait_until(lambda: site.servers() == [node], seconds, f"the database on {node}")
    return time.monotonic() - begun


def test_disk(site: Site, options: Namespace) -> None:
    """The disk hangs until a monitor has timed out."""
    node = site.server()
    before = site.postmaster(node)
    with site.hanging_disk(node):
        begun = time.monotonic()
        site.until("cibadmin -Q -o status | grep -q 'did not end within\\|op-status=\"2\"'")
        seconds = time.monotonic() - begun
    time.sleep(MONITOR_TIMEOUT)  # A wrong restart needs the time to begin.
    site.settle()
    restarted = site.postmaster(site.server()) != before
    print(f"the disk has hung for {seconds:.0f} s; the database was restarted: {restarted}")
    if not options.peer:
        expect(restarted, False, "a restart")
        print(site.run("systole status | grep -A1 ignored; systole timeline | grep -F '| '"))
        site.expect("systole status", "psql waited", "postgres (")


def test_crash(site: Site) -> None:
    """A killed database is back as soon as without the option."""
    node = site.server()
    site.run("systole resource update db --meta monitor-on-evidence=true --wait")
    outages: dict[int, list[float]] = {0: [], 3: []}
    for ignored in list(outages) * CRASHES:
        set_option(site, "max-fail-ignore", str(ignored))
        old = site.postmaster(node)
        site.until(f"systole resource show db 2>&1 | grep -q 'process {old} '")
        site.script(node, f"workers=$(pgrep -P {old}); kill -KILL {old}; kill -KILL $workers || :")
        wait_until(lambda: not site.servers(), 10, "the end of the database", "injected",
                   pause=0.01)
        begun = time.monotonic()
        wait_until(site.servers, 60, "the database", pause=0.01)
        outages[ignored].append(time.monotonic() - begun)
        site.settle()
    for ignored, seconds in outages.items():
        print(f"max-fail-ignore={ignored}: back after {spread(seconds, 2)} s")
    expect(min(outages[3]) < min(outages[0]) + PAUSE / 2, True, "a recovery without a pause")
    set_option(site, "max-fail-ignore", str(IGNORED))
    site.run("systole resource cleanup")


def test_mount(site: Site, options: Namespace) -> None:
    """A process keeps the mount busy until one stop has failed."""
    node = site.server()
    other = other_than(site, node)
    before = site.fencings()
    user = site.occupy_mount(node)
    site.must(other, "crm_resource", "--move", "-r", "shop-group", "-N", other)
    failure = "hiccup id=.disk_stop|disk_last_failure_0.* operation=.stop"
    site.until(f"cibadmin -Q -o status | grep -qE '{failure}'", other)
    site.exec(node, "kill", user)
    await_server(site, other, 2 * STOP_TIMEOUT + RECOVERY_SECONDS)
    print(f"fencings after a mount that was busy for one try: {site.fencings() - before}")
    if not options.peer:
        expect(site.fencings(), before, "the fencings")
    site.rejoin(node)


def test_lasting_mount(site: Site) -> None:
    """The mount stays busy, so the node is fenced after the second try."""
    node = site.server()
    other = other_than(site, node)
    before = site.fencings()
    site.occupy_mount(node)
    site.must(other, "crm_resource", "--move", "-r", "shop-group", "-N", other)
    limit = 2 * STOP_TIMEOUT + PAUSE + RECOVERY_SECONDS
    print(f"a busy mount has escalated: {await_server(site, other, limit):.0f} s of {limit} s")
    expect(site.fencings(), before + 1, "the fencings")
    site.rejoin(node)


def test_lasting_hang(site: Site) -> None:
    """The database hangs for good, and its monitor escalates to a fencing."""
    node = site.server()
    other = other_than(site, node)
    set_option(site, "fail-escalation", "fence")
    before = site.fencings()
    site.must(node, "kill", "-STOP", site.postmaster(node))
    tries = MONITOR_TIMEOUT + IGNORED * (MONITOR_TIMEOUT + PAUSE)
    limit = INTERVAL + tries + RECOVERY_SECONDS
    seconds = await_server(site, other, limit)
    print(f"a hanging database has escalated: {seconds:.0f} s of {limit} s")
    expect(site.fencings(), before + 1, "the fencings")
    if seconds < tries:
        raise Failure(f"the tries take {tries} s")
