"""Services crash under a monitor of 30 s. lab/trials/crashes starts the nodes."""
import os
import random
import signal
import time
from argparse import ArgumentParser, Namespace
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from crashing.site import Site
from crashing.victims import INTERVAL, NODE, VICTIMS, primitive
from harness.figures import spread
from harness.plugin import use
from harness.waiting import Failure, expect, wait_until

pytestmark = pytest.mark.steps
HINT = "so its monitor is due"
RELOAD_SECONDS = 3
IDLE_SECONDS = 30


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--repeats", type=int, default=5, help="crashes of each service")
    parser.add_argument("--seconds", type=int, default=600, help="of the trial workers")
    parser.add_argument("--count", type=int, default=1000, help="resources of the trial idle")
    parser.add_argument("--peer", action="store_true", help="the nodes run Pacemaker")


def plan(options: Namespace) -> list[str]:
    return list(options.trials or ["crash", "executor", "by-hand", "workers", "idle"])


@pytest.fixture(scope="module")
def site(request: pytest.FixtureRequest) -> Site:
    made = Site()
    use(request, made.backend)
    made.configure()
    return made


def recover(site: Site, name: str) -> tuple[float, float]:
    """Returns the moment of a crash, and the seconds until the service answers again."""
    moment = site.crash(name)
    wait_until(VICTIMS[name].answers, 4 * INTERVAL, f"an answer of {name}", pause=0.01)
    outage = time.time() - moment
    site.settle()
    return moment, outage


def test_crash(site: Site, options: Namespace) -> None:
    """The pauses before the crashes are spread evenly over the monitor's interval."""
    for name, victim in VICTIMS.items():
        draws, outages, delays = random.Random(name), [], []
        for part in draws.sample(range(options.repeats), options.repeats):
            time.sleep(INTERVAL * (part + draws.random()) / options.repeats)
            moment, outage = recover(site, name)
            outages.append(outage)
            if not options.peer:
                delays.append(site.failed_monitor_began(name) - moment)
        print(f"| {victim.title} | {spread(outages, 2)} |"
              + (f" {spread(delays, 3)} |" if delays else ""), flush=True)


def test_executor(site: Site) -> None:
    """A new executor finds the processes again, and the incident names the hint."""
    old = site.executor()
    os.kill(int(old.name), signal.SIGKILL)
    site.wait(lambda: not old.exists(), "the end of the executor")
    for name in VICTIMS:
        site.await_watch(name)
        hint = ("unit web.service" if name == "unit"
                else f"process {site.main_pid(name)} ({name[:8]})")
        site.expect(f"systole resource show {name} 2>&1", hint)
        recover(site, name)
        site.expect("systole incidents 1", f"{hint} has ended")


def test_by_hand(site: Site) -> None:
    """Neither a restart of a unit nor the work on an unmanaged service causes a monitor."""
    before = site.log().count(HINT)
    site.await_watch("unit")
    site.script(NODE, "systemctl daemon-reexec; systemctl restart web")
    site.must(NODE, "systole", "resource", "unmanage", "nginx")
    site.wait(lambda: not site.watches("nginx"), "the end of the watch")
    site.crash("nginx")
    recover(site, "unit")
    expect(site.log().count(HINT) - before, 1, "the hints")
    site.must(NODE, "systole", "resource", "manage", "nginx")
    site.wait(VICTIMS["nginx"].answers, "nginx")
    site.settle()


def test_workers(site: Site, options: Namespace) -> None:
    """PostgreSQL forks for each request, and nginx replaces its workers."""
    end = time.monotonic() + options.seconds

    def requests() -> int:
        count = 0
        while time.monotonic() < end:
            expect(VICTIMS["postgresql"].answers(), True, "an answer of PostgreSQL")
            count += 1
            time.sleep(0.1)
        return count

    for name in VICTIMS:
        site.await_watch(name)
    before, reloads = site.log(), 0
    masters = [int(site.process(site.main_pid(name)).name) for name in ("nginx", "unit")]
    with ThreadPoolExecutor() as threads:
        client = threads.submit(requests)
        while time.monotonic() < end and not client.done():
            for master in masters:
                os.kill(master, signal.SIGHUP)
            reloads += 1
            time.sleep(RELOAD_SECONDS)
    since = site.log().removeprefix(before)
    print(f"{client.result()} connections, {reloads} reloads, {since.count(HINT)} more monitors")
    expect(since.count("_stop_0"), 0, "recoveries")
    if since.count(HINT) > options.seconds / INTERVAL:
        raise Failure(f"{since.count(HINT)} hints")


def watcher_nanos(executor: Path) -> list[int]:
    """The processor time of each thread that watches processes."""
    return [int((thread / "schedstat").read_text().split()[0])
            for thread in (executor / "task").iterdir()
            if (thread / "comm").read_text() == "process-watcher\n"]


def test_idle(site: Site, options: Namespace) -> None:
    """Many watched resources share one thread, which sleeps."""
    names = [f"s{number}" for number in range(options.count)]
    site.backend.wait_seconds = 900
    for first in range(0, len(names), 250):
        site.add("".join(primitive(name, "class='ocf' provider='lab' type='Sleeper'", {}, 3600)
                         for name in names[first:first + 250]), "")
    wait_until(lambda: sum("(sleep)" in one for one in site.watches(*names)) == len(names),
               site.backend.wait_seconds, "all watches", pause=3)
    before = watcher_nanos(site.executor())
    time.sleep(IDLE_SECONDS)
    threads = len(list((site.executor() / "task").iterdir()))
    print(f"{len(names)} watches; the executor has {threads} threads")
    expect(len(before), 1, "the threads that watch")
    expect(watcher_nanos(site.executor()), before, "their processor time")
