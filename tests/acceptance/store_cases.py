#!/usr/bin/env python3
"""Checks the room, the history and the administration of the store on an image.

    store_cases.py --image IMAGE [--only NAME]
"""
import argparse
import json
import os
import shutil
import signal
import sys
import tempfile
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from small_cluster import Difference
from store_nodes import START_SECONDS, StoreNodes, below, encoded, expect

ETCD_FILE = bytes.fromhex("00000000000000000400000000000000edda0ced02000000") + bytes(4096)


def paged_list(nodes: StoreNodes) -> None:
    """A list in pages outlasts the writes of another application, which loses its own history."""
    store = nodes.client("n1")
    store.fill("/list/", 4, 10)
    listed = store.put("/large", "first")
    for _ in range(40):
        store.put("/large", "x" * 500_000)
    page = store.call("kv/range", **below("/list/"), revision=listed, limit=2)
    expect((len(page["kvs"]), page["count"]) == (2, "4"), page)
    own = store.attempt("kv/range", key=encoded("/large"), revision=listed)
    expect("compacted" in own.get("error", ""), "the history has not exceeded its room")
    store.call("kv/deleterange", key=encoded("/large"))


def idle_watch(nodes: StoreNodes) -> None:
    """A watch outlasts large deletions beside small writes."""
    store, done = nodes.client("n1"), threading.Event()
    seen = store.watch(key=encoded("/quiet/key"))

    def write() -> None:
        own = nodes.client("n1")
        while not done.is_set():
            own.put("/heartbeat", "x")

    with ThreadPoolExecutor(1) as thread:
        writer = thread.submit(write)
        try:
            for _ in range(5):
                store.fill("/cache/", 50, 100_000)
                store.call("kv/deleterange", **below("/cache/"))
        finally:
            done.set()
        writer.result()
    store.put("/quiet/key", "now")
    nodes.wait("an answer of the watch", 60, lambda: bool(seen))
    expect("events" in seen[0].get("result", {}), seen)


def full_store(nodes: StoreNodes) -> None:
    """Other applications and locks work in a store that one has filled."""
    store, count = nodes.client("n1"), 0
    for size in (500_000, 10_000, 10):
        while "error" not in (answer := store.attempt(
                "kv/put", key=encoded(f"/big/{count}"), value=encoded("x" * size))):
            count += 1
        expect("space exceeded" in answer["error"], answer)
    store.put("/service/leader", "n1")
    nodes.must("systole lock job -- true")
    nodes.must("systole store status", "/big/", "8.0 MiB of 8.0 MiB", "% of its room")
    store.call("kv/deleterange", **below("/big/"))


def snapshots(nodes: StoreNodes) -> None:
    """A restore brings back the keys, and the fencing token still grows."""
    store = nodes.client("n1")
    store.fill("/saved/", 30, 100_000)
    nodes.must("systole store snapshot one")
    expect((nodes.folder / "one").stat().st_mode & 0o777 == 0o600, "others can read the snapshot")
    nodes.must("systole store snapshot one", "is there already", status=108)
    files = ["one"]
    if shutil.which("etcdctl"):
        nodes.must(f"ETCDCTL_API=3 etcdctl --endpoints 127.0.0.1:{store.port} snapshot save two")
        files.append("two")
    for file in files:
        store.call("kv/deleterange", **below("/saved/"))
        store.put("/later/key", "x")
        token = "systole lock job -- printenv SYSTOLE_FENCING_TOKEN 2>/dev/null"
        before = int(nodes.must(token))
        nodes.must(f"systole store restore {file}", "--yes", status=64)
        nodes.must(f"systole store restore {file} --dry-run", "Nothing was changed")
        expect(store.values("/later/") == ["x"], "a restore without consent")
        nodes.must(f"systole store restore {file} --yes", "The store is restored")
        for client in map(nodes.client, nodes.nodes):
            expect((len(client.values("/saved/")), client.values("/later/")) == (30, []), file)
        expect(int(nodes.must(token)) > before, "the token has not grown")
    store.call("kv/deleterange", **below("/saved/"))


def bad_files(nodes: StoreNodes) -> None:
    """The message names the fault of a file, and the store stays as it is."""
    revision = nodes.client("n1").put("/kept/key", "x" * 5000)
    nodes.must("systole store snapshot whole")
    whole = (nodes.folder / "whole").read_bytes()
    for content, cause in ((whole[:-40], "is cut off"), (whole.replace(b"xx", b"xy", 1), "damaged"),
                           (ETCD_FILE, "of etcd itself"), (b"some text\n" * 9, "not a snapshot")):
        (nodes.folder / "bad").write_bytes(content)
        nodes.must("systole store restore bad --yes", cause, status=65)
    nodes.must("systole store restore missing --yes", "no such file", status=66)
    expect(nodes.client("n1").put("/kept/key", "y") == revision + 1, "the store has changed")


def backups(nodes: StoreNodes) -> None:
    """A backup has the store, or the snapshot that it is given."""
    store = nodes.client("n1")
    store.put("/app/key", "first")
    nodes.must("systole store snapshot first")
    store.put("/app/key", "second")
    nodes.must("systole backup now.tar.gz", "of the store")
    nodes.must("systole backup given.tar.gz --store-snapshot first", "of the store")
    nodes.must("systole backup bare.tar.gz --no-store")
    nodes.must("systole store restore bare.tar.gz --yes", "without a store", status=65)
    for command, value in (("restore now.tar.gz --no-store", "third"),
                           ("restore now.tar.gz --dry-run", "third"),
                           ("restore now.tar.gz", "second"), ("restore first", "first"),
                           ("store restore given.tar.gz", "first")):
        store.put("/app/key", "third")
        nodes.must(f"systole {command} --yes")
        expect(store.values("/app/") == [value], f"{command} gives {store.values('/app/')}")
    expect(not list(nodes.folder.glob(".*.tar.gz*")), "a temporary file is left")


def condition(nodes: StoreNodes) -> None:
    """The status and the metrics show each replica."""
    revision = nodes.client("n1").put("/app/key", "x")
    nodes.must("systole status", f"Store: serves, revision {revision}", "in, leads, lag", "in, lag")
    nodes.must("systole metrics", "systole_store_serving 1",
               'systole_store_replica_in{node="n1"} 1',
               'systole_store_replica_lag_entries{node="n2"}', "systole_store_replica_bytes")
    status = json.loads(nodes.must("systole store status --output-as=json"))["result"]["status"]
    expect(status["contents"]["maxBytes"] == 8 << 20, status)
    expect(status["members"] == ["n1", "n2"], status)
    nodes.must("systole store status", "Members: n1, n2")
    nodes.must("systole store accept", "needs no consent")


def drain(nodes: StoreNodes) -> None:
    """The node with the only current copy is drained once the other replica is back."""
    journal, = (nodes.folder / "n2").glob("**/coordination/journal")
    journal.unlink()
    journal.mkdir()  # the next process cannot open it
    os.kill(nodes.store_pid("n2"), signal.SIGKILL)
    nodes.wait("the end of the replica", 60,
               lambda: "OUT" in nodes.run("systole store status", "n1")[1])
    for option in ("--dry-run", "--timeout 3"):
        nodes.must(f"systole node drain n1 {option}", "has not caught up", status=107)
    nodes.must("systole node drain n2 --dry-run", "can be drained")
    journal.rmdir()
    nodes.must("systole node drain n1", "is drained")
    nodes.must("systole store status", "in, leads, lag", "in, lag")
    nodes.must("systole node undrain n1")


def replica_out(nodes: StoreNodes) -> None:
    """A replica that is out is shown, and a store that waits gives its reason and can be saved."""
    nodes.client("n1").put("/app/key", "x")
    nodes.must("systole node stop", node="n2")
    nodes.await_store("n1")
    nodes.must("systole status", "Store: serves", "OUT")
    nodes.must("systole metrics", 'systole_store_replica_in{node="n2"} 0')
    nodes.must("systole node stop")
    nodes.wait("the end of both nodes", 120, lambda: all(map(nodes.has_ended, nodes.nodes)))
    nodes.start("n2")
    nodes.wait("the reason", START_SECONDS, lambda: 'systole_store_waiting{reason="no-quorum"} 1'
               in nodes.run("systole metrics", "n2")[1])
    nodes.must("systole store status", "Store: WAITS", "/app/", node="n2", status=69)
    nodes.must("systole store snapshot refused", "does not serve", node="n2", status=69)
    nodes.must("systole store snapshot own --local", "of the store", node="n2")
    nodes.must("systole backup old.tar.gz", "may be old", "of the store", node="n2")


CASES: list[Callable[[StoreNodes], None]] = [
    paged_list, idle_watch, full_store, condition, bad_files, snapshots, backups, drain,
    replica_out]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--image", type=Path, required=True)
    parser.add_argument("--only", choices=[case.__name__ for case in CASES])
    options = parser.parse_args()
    failed = False
    with tempfile.TemporaryDirectory(prefix="store") as folder:
        nodes = StoreNodes(options.image.resolve(), Path(folder), ["n1", "n2"], 'mebibytes="8"')
        try:
            nodes.start_all()
            for case in CASES:
                if options.only not in (None, case.__name__):
                    continue
                try:
                    case(nodes)
                    print(f"ok    {case.__name__}", flush=True)
                except Difference as difference:
                    failed = True
                    print(f"FAILS {case.__name__}: {difference}", flush=True)
        finally:
            nodes.end()
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
