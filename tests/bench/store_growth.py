#!/usr/bin/env python3
"""Measures how the costs of the store grow, on one node. Needs tests/acceptance in PYTHONPATH.

    store_growth.py IMAGE requests       processor time at one and ten times the size;
                                         fails if a cost more than doubles
    store_growth.py IMAGE size MIB BYTES memory and times with MIB of values of BYTES each
"""
import argparse
import os
import resource
import signal
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from store_nodes import Gateway, StoreNodes, below, encoded

WARMING_ROUNDS = 5000  # until the code is compiled
NOISE_MILLIS = 0.1  # of a request; an idle second has twenty times as much


def processor_millis(pid: int) -> float:
    """Without the compiler, whose work does not depend on the store."""
    total = 0
    for task in Path(f"/proc/{pid}/task").iterdir():
        try:
            if "Compiler" not in (task / "comm").read_text():
                total += int((task / "schedstat").read_text().split()[0])
        except OSError:
            continue  # the thread has ended
    return total / 1e6


def memory(pid: int, name: str) -> str:
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return next(f"{int(line.split()[1]) >> 10} MiB" for line in lines if line.startswith(name))


class Requests:
    def __init__(self, nodes: StoreNodes) -> None:
        self.store, self.pid = nodes.client("n1"), nodes.store_pid("n1")
        self.costs: dict[str, list[float]] = {}

    def cost(self, name: str, count: int, action: Callable[[], object]) -> None:
        """The best of three rounds, since any may meet a collection."""
        rounds = []
        for _ in range(3):
            before = processor_millis(self.pid)
            for _ in range(count):
                action()
            rounds.append((processor_millis(self.pid) - before) / count)
        self.costs.setdefault(name, []).append(min(rounds))

    def measure(self, scale: int) -> None:
        store = self.store
        read = partial(store.call, "kv/range")
        store.fill("/k/", 8000 * scale, 50)
        self.cost("put, 8,000 keys", 300, lambda: store.put("/h/one", "x" * 256))
        self.cost("get, 8,000 keys", 300, lambda: read(key=encoded("/h/one")))
        self.cost("page of ten, 8,000 keys", 300, lambda: read(**below("/k/"), limit=10))
        then = store.put("/h/one", "x")
        for number in range(900 * scale):
            store.put(f"/h/{number}" if number % 2 else "/h/one", "x")
        self.cost("get 900 revisions back", 300, lambda: read(key=encoded("/h/one"), revision=then))
        self.cost("page of ten, 900 revisions back", 300,
                  lambda: read(**below("/k/"), limit=10, revision=then))
        for number in range(len(store.watching), 300 * scale):
            store.open_watch(key=encoded(f"/idle/{number}"))
        self.cost("put, 300 idle watches", 300, lambda: store.put("/h/one", "x" * 256))
        for _ in range(2000 * scale - len(store.call("lease/leases").get("leases", []))):
            store.call("lease/grant", TTL=3600)
        self.cost("idle second, 2,000 leases", 3, lambda: time.sleep(1))


def requests(nodes: StoreNodes) -> bool:
    run = Requests(nodes)
    for _ in range(WARMING_ROUNDS):
        revision = run.store.put("/warm/key", "x" * 256)
        run.store.call("kv/range", **below("/warm/"), limit=10, revision=revision - 1)
    run.measure(1)
    run.measure(10)
    good = True
    for name, (small, large) in run.costs.items():
        flat = large <= 2 * small + NOISE_MILLIS * (20 if "idle second" in name else 1)
        good &= flat
        print(f"{'ok   ' if flat else 'FAILS'} {name}: {small:.2f} ms, at ten times {large:.2f} ms")
    return good


def timed(what: str, action: Callable[[], object]) -> None:
    begun = time.monotonic()
    action()
    print(f"{what}: {time.monotonic() - begun:.1f} s", flush=True)


def beside_writes(store: Gateway, what: str, action: Callable[[], object]) -> None:
    done, waits = threading.Event(), [0.0]

    def write() -> None:
        while not done.wait(0.05):
            begun = time.monotonic()
            store.put("/other/key", "x")
            waits.append(time.monotonic() - begun)

    with ThreadPoolExecutor(1) as thread:
        writer = thread.submit(write)
        try:
            timed(what, action)
        finally:
            done.set()
        writer.result()
    print(f"  the slowest put beside it: {max(waits):.2f} s", flush=True)


def size(nodes: StoreNodes, mebibytes: int, value_bytes: int) -> bool:
    store, other, pid = nodes.client("n1"), nodes.client("n1"), nodes.store_pid("n1")
    count = (mebibytes << 20) * 98 // 100 // (value_bytes + 128 + len("/k/0000000"))
    print(f"empty: {memory(pid, 'VmRSS')}")
    beside_writes(other, f"write {count} keys", lambda: store.fill("/k/", count, value_bytes))
    print(f"full: {memory(pid, 'VmRSS')}")
    beside_writes(other, "replace them", lambda: store.fill("/k/", count, value_bytes))
    journal = nodes.folder / "n1/state/coordination/journal"
    print(f"at most: {memory(pid, 'VmHWM')}; journal: {journal.stat().st_size >> 20} MiB")
    os.kill(pid, signal.SIGKILL)
    timed("start after a kill", lambda: nodes.await_store("n1"))
    pid, other = nodes.store_pid("n1"), nodes.client("n1")
    print(f"  {processor_millis(pid) / 1000:.1f} s of processor time, {memory(pid, 'VmRSS')}")
    beside_writes(other, "snapshot", lambda: nodes.must("systole store snapshot saved"))
    timed("restore", lambda: nodes.must("systole store restore saved --yes"))
    print(f"at most: {memory(pid, 'VmHWM')}")
    restored = nodes.client("n1").call("kv/range", **below("/k/"), count_only=True)
    return int(restored["count"]) == count


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("image", type=Path)
    parser.add_argument("trial", choices=["requests", "size"])
    parser.add_argument("mebibytes", type=int, nargs="?", default=256)
    parser.add_argument("bytes", type=int, nargs="?", default=4000)
    options = parser.parse_args()
    files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
    with tempfile.TemporaryDirectory(prefix="store") as folder:
        nodes = StoreNodes(options.image.resolve(), Path(folder), ["n1"],
                           f'mebibytes="{options.mebibytes}"')
        try:
            nodes.start_all()
            return int(not (requests(nodes) if options.trial == "requests"
                            else size(nodes, options.mebibytes, options.bytes)))
        finally:
            nodes.end()


if __name__ == "__main__":
    sys.exit(main())
