"""etcd and Systole get the same requests and have to give the same answers."""
import json
import random
import re
from collections.abc import Iterable, Iterator

from harness.waiting import expect
from store.servers import ETCD, SYSTOLE, Client, Json, Servers, text

Request = tuple[str, Json]
OF_THE_SERVER = ("cluster_id", "member_id", "raft_term")
EVERYTHING = {"key": text("\0"), "range_end": text("\0")}
ETCDCTL = r"""
etcdctl put /a 1; etcdctl put /b 2 --prev-kv; etcdctl get / --prefix; etcdctl get /a --keys-only
printf 'value("/a") = "1"\n\nput /c 3\nget /b\n\ndel /a\n\n' | etcdctl txn
from=$(etcdctl get /a -w fields | awk '/CreateRevision/ { print $3 }')
lease=$(etcdctl lease grant 60 | cut -d' ' -f2); etcdctl put /l x --lease $lease
etcdctl lease keep-alive --once $lease; etcdctl lease timetolive --keys $lease
etcdctl lease revoke $lease; etcdctl get /l; etcdctl lease timetolive $lease
etcdctl del /b --prev-kv; timeout 2 etcdctl watch / --prefix --prev-kv --rev $from || true
etcdctl lock door echo inside
mkfifo /run/$$; etcdctl elect chair one >/run/$$ & head -2 /run/$$
timeout 2 etcdctl elect -l chair || true; kill -INT $!; wait
etcdctl endpoint health 2>&1 | grep -o 'is healthy'
"""


def plain(answer: object) -> object:
    if isinstance(answer, dict):
        return {key: plain(value) for key, value in answer.items() if key not in OF_THE_SERVER}
    return [plain(item) for item in answer] if isinstance(answer, list) else answer


def level(clients: list[Client]) -> int:
    """Brings all servers to one revision without keys, and returns it."""
    def touch(client: Client) -> int:
        return int(client.call("kv/put", {"key": text("level")})["header"]["revision"])

    for client in clients:
        for lease in client.call("lease/leases", {}).get("leases", []):
            client.call("lease/revoke", lease)
    goal = max(map(touch, clients)) + 1
    for client in clients:
        while touch(client) < goal:
            pass
        client.call("kv/deleterange", EVERYTHING)
    return goal + 1


def events(client: Client, first: int) -> list[Json]:
    """All that a watch reports from a revision on."""
    last = client.call("kv/put", {"key": text("end")})["header"]["revision"]
    watch: Json = {**EVERYTHING, "start_revision": first, "prev_kv": True}
    client.request("POST", "/v3/watch", json.dumps({"create_request": watch}))
    stream = client.getresponse()
    found: list[Json] = []
    while not found or found[-1]["kv"]["mod_revision"] != last:
        found += json.loads(stream.readline())["result"].get("events", [])
    client.close()
    return found


def compare(clients: list[Client], base: int, requests: Iterable[Request], what: str) -> None:
    count = 0
    for count, (path, body) in enumerate(requests, 1):
        ours, theirs = (plain(client.call(path, body)) for client in clients)
        expect(ours, theirs, f"{path} {body}")
    watched = [events(client, base + 1) for client in clients]
    expect(watched[0], watched[1], "the events of a watch")
    print(f"  {count} {what} requests and {len(watched[0])} events are the same")


class Requests(random.Random):
    base = 0

    def some(self, **choices: object) -> Json:
        return {name: value for name, value in choices.items() if self.random() < 0.25}

    def revision(self) -> int:
        return self.base + self.randint(1, 300)

    def keys(self) -> Json:
        return {"key": text(self.choice("abcdef")),
                **self.choice([{}, {"range_end": text(self.choice("ceg"))}])}

    def operation(self, kind: str) -> Json:
        if kind == "put":
            # One cause of failure at most: which of two etcd names depends on the method.
            value = {"value": text(self.choice("xyz")), **self.some(lease=self.randint(1, 3))}
            return {"key": self.keys()["key"], **self.some(prev_kv=True),
                    **(self.some(ignore_value=True) or value)}
        if kind == "range":
            order = {"sort_order": self.choice(["ASCEND", "DESCEND"]),
                     "sort_target": self.choice(["KEY", "MOD", "CREATE", "VALUE", "VERSION"])}
            orders: list[Json] = [{}, order]
            return self.keys() | self.choice(orders) | self.some(
                limit=2, keys_only=True, count_only=True, max_create_revision=self.revision())
        return self.keys() | self.some(prev_kv=True)

    def transaction(self) -> Json:
        def branch() -> list[Json]:
            kinds = self.choices(["put", "put", "range", "delete_range"], k=self.randint(0, 2))
            return [{f"request_{kind}": self.operation(kind)} for kind in kinds]

        target, name, value = self.choice([
            ("VERSION", "version", 1), ("CREATE", "create_revision", 0), ("LEASE", "lease", 1),
            ("MOD", "mod_revision", self.revision()), ("VALUE", "value", text("y"))])
        result = self.choice(["EQUAL", "NOT_EQUAL", "LESS", "GREATER"])
        return {"compare": [{**self.keys(), "target": target, name: value, "result": result}],
                "success": branch(), "failure": branch()}

    def draw(self, count: int) -> Iterator[Request]:
        for _ in range(count):
            lease = {"ID": self.randint(1, 3)}
            yield self.choice([
                *3 * [("kv/put", self.operation("put")), ("kv/txn", self.transaction()),
                      ("kv/range", self.operation("range") | self.some(revision=self.revision()))],
                ("kv/txn", {"success": [{"request_txn": self.transaction()}]}),
                ("kv/deleterange", self.operation("delete_range")), ("lease/revoke", lease),
                ("lease/grant", lease | {"TTL": 600}), ("lease/keepalive", lease)])


def both(servers: Servers) -> list[Client]:
    servers.start_etcd()
    return [Client(servers.names[-1], port) for port in (SYSTOLE, ETCD)]


def trial(servers: Servers) -> None:
    clients, requests = both(servers), Requests(1)
    requests.base = level(clients)
    compare(clients, requests.base, requests.draw(1000), "random")
    ours, theirs = (re.sub(r"[0-9a-f]{10,16}|remaining\(\d+s", "*", servers.script(
        "node1", f"export ETCDCTL_ENDPOINTS=127.0.0.1:{port}\n{ETCDCTL}"))
        for port in (SYSTOLE, ETCD))
    expect(ours, theirs, "the output of etcdctl")
