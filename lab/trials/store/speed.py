"""Calls per second and their latency, by gRPC with values of 256 bytes. h2load is the client."""
import statistics
import subprocess
import tempfile
from collections import Counter
from collections.abc import Mapping
from pathlib import Path

from harness.waiting import expect
from store.servers import ETCD, SYSTOLE, Client, Servers, text

KEY = b"\x0a\x05speed"  # field 1 of both requests
REQUESTS = {"Put": KEY + b"\x12\x80\x02" + 256 * b"x", "Range": KEY}
SECONDS = 3
WARM_UP_ROUNDS = 8


def revision(node: str, port: int) -> int:
    return int(Client(node, port).call("kv/range", {"key": text("speed")})["header"]["revision"])


def load(clients: Mapping[str, int], port: int, method: str, seconds: int) -> list[float]:
    """Runs so many clients on each node, and returns the milliseconds of all calls."""
    first = next(iter(clients))
    before = revision(first, port)
    with tempfile.TemporaryDirectory() as folder:
        body, request = Path(folder, "body"), REQUESTS[method]
        body.write_bytes(b"\0" + len(request).to_bytes(4, "big") + request)
        runs = [subprocess.Popen(
            ["nsenter", f"--net=/run/netns/lab-{node}", "h2load", f"--clients={count}",
             f"--duration={seconds}", f"--data={body}", f"--log-file={folder}/{node}.log",
             "--header=content-type: application/grpc", "--header=te: trailers",
             f"http://127.0.0.1:{port}/etcdserverpb.KV/{method}"], stdout=subprocess.DEVNULL)
            for node, count in clients.items()]
        expect({run.wait(seconds + 60) for run in runs}, {0}, "the status of h2load")
        calls = [line.split() for log in Path(folder).glob("*.log")
                 for line in log.read_text().splitlines()]
    expect({status for _, status, _ in calls}, {"200"}, "the status of the calls")
    # h2load does not read the status of gRPC, so the revision has to prove the writes.
    if method == "Put":
        expect(revision(first, port) - before >= len(calls), True, "a revision for each put")
    return [int(microseconds) / 1000 for _, _, microseconds in calls]


def measure(servers: Servers, port: int, method: str, clients: int) -> str:
    """A single client visits each node in turn, since the leader's node is faster."""
    names = servers.names
    rounds = ([{node: 1} for node in names] if clients == 1
              else [Counter(names[number % len(names)] for number in range(clients))])
    times = [one for spread in rounds for one in load(spread, port, method, SECONDS)]
    centiles = statistics.quantiles(times, n=100)
    rate = len(times) / SECONDS / len(rounds)
    return f"{rate:,.0f}, {centiles[49]:.1f} ms, {centiles[98]:.0f} ms"


def warm_up(servers: Servers) -> None:
    """The JVMs compile meanwhile. Each figure is the rate of SECONDS with 30 clients."""
    rates: dict[str, list[int]] = {method: [] for method in REQUESTS}
    for method in WARM_UP_ROUNDS * ["Put", "Put", "Range"]:
        calls = load(dict.fromkeys(servers.names, 10), SYSTOLE, method, SECONDS)
        rates[method].append(len(calls) // SECONDS)
    print(f"calls per second of Systole from its start on: {rates}")


def trial(servers: Servers) -> None:
    warm_up(servers)
    servers.start_etcd()
    print("| Nodes | Request | Clients | Systole | etcd |")
    for method in REQUESTS:
        for clients in (1, 32):
            results = [measure(servers, port, method, clients) for port in (SYSTOLE, ETCD)]
            print(f"| {len(servers.names)} | {method} | {clients} | {' | '.join(results)} |")
