"""Sends the same seeded gRPC requests to etcd and to two nodes of Systole, and compares."""
import argparse
import subprocess
import tempfile
from collections import Counter
from pathlib import Path

from etcd_requests import (ALL, DELETE, KEY, LEASES, LIMIT, NESTED, PUT, RANGE, REVISION, SUCCESS,
                           TARGET, Requests)
from etcd_wire import Message, Server, Watches
from small_cluster import free_ports
from store_nodes import StoreNodes, expect

REQUESTS_PER_SEED = 300
A: Message = {KEY: b"a"}
DUPLICATE, NO_LEASE, ANSWER = "duplicate key", "lease not found", "{1: [{3: "
# The transactions of "Differences in answers" in the manual, with the results of etcd and Systole.
LISTED: list[tuple[list[Message], str, str]] = [
    ([{DELETE: ALL}, {PUT: A}], ANSWER, DUPLICATE),
    ([{RANGE: {**A, REVISION: -1}}], "compacted", ANSWER),
    ([{NESTED: {SUCCESS: {PUT: A}}}, {NESTED: {SUCCESS: {DELETE: A}}}], ANSWER, DUPLICATE),
    ([{RANGE: {**A, REVISION: 1 << 40}}, {PUT: {**A, 3: 99}}], NO_LEASE, "future revision"),
    ([{NESTED: {SUCCESS: [{PUT: A}, {PUT: A}]}}, {PUT: {}}], "key is not provided", DUPLICATE),
    ([{PUT: {KEY: key, 2: value}} for key, value in ((b"a", b"2"), (b"b", b"3"), (b"c", b"1"))]
     + [{RANGE: {**ALL, LIMIT: 1, TARGET: 4}}], "[b'a']", "[b'c']")]


def same(what: object, theirs: object, ours: object) -> None:
    expect(theirs == ours, f"{what}\n  etcd:    {theirs}\n  Systole: {ours}")


def names_the_other_error(theirs: str, ours: str) -> bool:
    if NO_LEASE in theirs:
        return ours.startswith(("OUT_OF_RANGE", "INVALID_ARGUMENT"))
    return DUPLICATE in ours and " provided" in theirs


def level(servers: list[Server]) -> None:
    """Brings the servers to one revision, without keys, leases and history."""
    for server in servers:
        for lease in LEASES:
            server.call("Lease/LeaseRevoke", {1: lease})
    goal = max(server.revision() for server in servers) + 1
    for server in servers:
        for _ in range(goal - server.revision()):
            server.call("KV/Put", A)
        server.call("KV/DeleteRange", ALL)
        server.call("KV/Put", A)
        server.call("KV/Compact", {1: goal + 2, 2: 1})
        server.call("KV/DeleteRange", ALL)


def settle(servers: list[Server], streams: list[Watches]) -> None:
    """Waits for all events. The writes pass the future revisions at which watches begin."""
    for server, stream in zip(servers, streams):
        for _ in range(3):
            server.call("KV/Put", A)
        expect(stream.reaches(server.revision()), "a progress request has no answer")


def listed_differences(servers: list[Server]) -> None:
    """The manual is outdated if one of them is gone."""
    for operations, *results in LISTED:
        level(servers)
        for server, wanted in zip(servers, results):
            found = server.call("KV/Txn", {SUCCESS: operations})
            expect(wanted in str(found), f"{operations}: {found} lacks {wanted}")
    streams = list(map(Watches, servers))
    numbers = [int(stream.create({**ALL, 3: -1})) for stream in streams]
    for stream in streams:
        stream.create(ALL)  # etcd reports no progress on a stream without watches
    settle(servers, streams)
    for stream, number, compacted in zip(streams, numbers, (True, False)):
        expect(isinstance(stream.seen[number][0], int) == compacted, stream.seen)
        stream.close()


def play(seed: int, servers: list[Server]) -> Counter[str]:
    level(servers)
    requests, streams = Requests(seed), list(map(Watches, servers))
    everything = {**ALL, 6: 1}
    watches = [(everything, [stream.create(everything) for stream in streams])]
    count = Counter(requests=REQUESTS_PER_SEED)
    for _ in range(REQUESTS_PER_SEED):
        requests.revision = servers[0].revision()
        method, body = requests.draw()
        if method == "watch":
            watches.append((body, [stream.create(body) for stream in streams]))
            continue
        if method == "KV/Compact":
            settle(servers, streams)
        theirs, ours = (server.call(method, body) for server in servers)
        if method == "KV/Txn" and theirs != ours and names_the_other_error(str(theirs), str(ours)):
            count["transactions with two errors"] += 1
        else:
            same(f"seed {seed}: {method} {body}", theirs, ours)
    settle(servers, streams)
    for body, numbers in watches:
        seen = [number if isinstance(number, str) else stream.seen[number]
                for stream, number in zip(streams, numbers)]
        same(f"seed {seed}: watch {body}", *seen)
    count["watch events"] = sum(map(len, streams[0].seen.values()))
    for stream in streams:
        stream.close()
    return count


def start_etcd(program: str, folder: str) -> tuple[subprocess.Popen[bytes], int]:
    port, peer = free_ports(2)
    url, peers = f"http://127.0.0.1:{port}", f"http://127.0.0.1:{peer}"
    return subprocess.Popen([
        program, "--data-dir", f"{folder}/etcd", "--unsafe-no-fsync", "--log-level", "fatal",
        "--listen-client-urls", url, "--advertise-client-urls", url, "--listen-peer-urls", peers,
        "--initial-advertise-peer-urls", peers, "--initial-cluster", f"default={peers}"]), port


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--image", type=Path, required=True)
    parser.add_argument("--etcd", required=True, help="the program, version 3.5.13 or later")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--seeds", type=int, default=20)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="store") as folder:
        nodes = StoreNodes(options.image.resolve(), Path(folder), ["n1", "n2"], "")
        etcd, port = start_etcd(options.etcd, folder)
        try:
            nodes.start_all()
            servers = [Server(port), Server(*nodes.ports.values())]
            listed_differences(servers)
            count: Counter[str] = Counter()
            for seed in range(options.first, options.first + options.seeds):
                count += play(seed, servers)
            print("only the listed differences:",
                  ", ".join(f"{number} {what}" for what, number in count.items()))
        finally:
            etcd.kill()
            etcd.wait()
            nodes.end()


if __name__ == "__main__":
    main()
