"""The single faults. Each one fails unless it has taken effect."""
import os
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from harness import daemons, network
from harness.namespaces import WITNESS
from harness.waiting import Failure, wait_until
from misleading.site import Site

WHOLE_NODE = (daemons.COROSYNC, daemons.ALL_DAEMONS)


def cut_power(site: Site, node: str) -> None:
    pid = site.backend.pid(node)
    if pid is None:
        raise Failure(f"effect: {node} is off already")
    os.kill(pid, signal.SIGKILL)
    with open(f"{WITNESS}/kills", "a") as kills:
        kills.write(f"{time.time()} {node}\n")
    wait_until(lambda: site.backend.pid(node) != pid, 10, f"the end of {node}", "effect")


@contextmanager
def paused(site: Site, node: str, parts: tuple[str, ...], seconds: float = 0) -> Iterator[None]:
    """Lasts until the block ends, and at least so many seconds."""
    pids = [pid for part in parts for pid in daemons.find(site.backend, node, part)]
    end = time.monotonic() + seconds
    daemons.send(pids, signal.SIGSTOP)
    try:
        wait_until(lambda: bool(pids) and all(map(daemons.is_paused, pids)), 2,
                   f"the pause of {node}", "effect")
        yield
        time.sleep(max(0, end - time.monotonic()))
    finally:
        daemons.send(pids, signal.SIGCONT)


@contextmanager
def without_heartbeats(site: Site, node: str, device: str) -> Iterator[None]:
    """Drops the heartbeats that a node sends. The block begins when the device is asked."""
    rule = ("ipproto", "udp", "dport", "5404", "blackhole")
    site.set_device(device)
    network.tool(node, "ip", "rule", "add", *rule)
    try:
        site.await_query(device.split()[0], node)
        yield
    finally:
        network.tool(node, "ip", "rule", "del", *rule)


@contextmanager
def saturated() -> Iterator[None]:
    """Eight busy processes per processor, each in a session, since Linux may share by sessions."""
    def ticks() -> tuple[int, int]:
        values = [int(word) for word in Path("/proc/stat").read_text().split()[1:9]]
        return values[3] + values[4], sum(values)

    burners = [subprocess.Popen(["timeout", "30", "sh", "-c", "while :; do :; done"],
                                start_new_session=True) for _ in range(8 * (os.cpu_count() or 1))]
    try:
        before = ticks()
        yield
        idle, total = (after - earlier for after, earlier in zip(ticks(), before))
        if idle > 0.05 * total:
            raise Failure(f"effect: the processors were idle for {idle} of {total} ticks")
    finally:
        for burner in burners:
            os.killpg(burner.pid, signal.SIGKILL)
            burner.wait()
