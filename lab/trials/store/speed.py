"""Calls per second and their latency, by the JSON gateway with values of 256 bytes."""
import statistics
import time
from concurrent.futures import ThreadPoolExecutor

from services.cluster import expect
from store.servers import ETCD, SYSTOLE, Client, Servers, text


def measure(servers: Servers, port: int, path: str, clients: int, seconds: int) -> str:
    def work(number: int) -> list[float]:
        client = Client(servers.names[number % len(servers.names)], port)
        body = {"key": text(f"speed{number}")} | ({"value": text(256 * "x")} if "put" in path
                                                  else {})
        taken = []
        while (begun := time.perf_counter()) < end:
            expect(client.call(path, body).get("error"), None, "error")
            taken.append(1000 * (time.perf_counter() - begun))
        return taken

    end = time.perf_counter() + seconds
    with ThreadPoolExecutor(clients) as threads:
        times = [one for part in threads.map(work, range(clients)) for one in part]
    centiles = statistics.quantiles(times, n=100)
    return f"{len(times) / seconds:.0f}/s, {centiles[49]:.1f} ms, {centiles[98]:.0f} ms"


def trial(servers: Servers) -> None:
    servers.start_etcd()
    for path in ("kv/put", "kv/range"):
        measure(servers, SYSTOLE, path, 32, 8)  # the JVM compiles meanwhile
    print("| nodes | call | clients | Systole | etcd |")
    for path in ("kv/put", "kv/range"):
        for clients in (1, 32):
            results = [measure(servers, port, path, clients, 3) for port in (SYSTOLE, ETCD)]
            print(f"| {len(servers.names)} | {path} | {clients} | {' | '.join(results)} |")
