"""Clients on all nodes use one key while faults happen.

Revisions name the only order that the calls can have had. A history is linearizable if each
revision has one value, and no call sees less than a call that had ended before it began.
"""
import random
import threading
import time

from harness.namespaces import lab
from harness.waiting import expect
from store import replicas
from store.servers import Client, Servers, text, wait

KEY = {"key": text("register")}
# Seconds. After a long pause the others have gone on without the process.
PAUSES = {"pause": 1, "long pause": 6}


class History:
    def __init__(self, nodes: list[str]) -> None:
        self.values: dict[int, str] = {}
        self.newest = self.calls = 0
        self.faults: list[str] = []
        self.running = True
        self.lock = threading.Lock()
        self.clients = [threading.Thread(target=self.use, args=(node,), daemon=True)
                        for node in nodes]
        for client in self.clients:
            client.start()

    def proceed(self, what: str) -> None:
        goal = self.newest + 10
        wait(lambda: self.newest > goal or bool(self.faults), f"writes after {what}")
        expect(self.faults, [], f"history after {what}")

    def end(self) -> None:
        self.running = False
        for client in self.clients:
            client.join()
        expect(self.faults, [], "history at the end")

    def saw(self, revision: str, value: str, least: int) -> None:
        with self.lock:
            if int(revision) < least or self.values.setdefault(int(revision), value) != value:
                self.faults.append(f"{value} at {revision}, after {least}")
            self.newest = max(self.newest, int(revision))

    def use(self, node: str) -> None:
        client = Client(node)
        while self.running:
            before, value = self.newest, text(f"{node} {time.time_ns()}")
            done = client.call("kv/put", {**KEY, "value": value, "prev_kv": True})
            if "prev_kv" in done:
                self.saw(done["prev_kv"]["mod_revision"], done["prev_kv"]["value"], before)
                self.saw(done["header"]["revision"], value, before + 1)
                self.calls += 1
            time.sleep(0.05)
            before = self.newest
            for pair in client.call("kv/range", KEY).get("kvs", []):
                self.saw(pair["mod_revision"], pair["value"], before)
                self.calls += 1


def inject(servers: Servers, kind: str, node: str) -> None:
    machine = servers.backend.pid(node)
    if kind in ("kill", "cut"):
        servers.wait_until_online()
        lab(kind, node)
        wait(lambda: servers.backend.pid(node) not in (None, machine), f"the fencing of {node}")
        lab("heal", node)
        return
    if kind == "disk":
        replicas.hang_disk(servers, node)
        replicas.wait_for_log(servers, node, "check the disk")
        wait(lambda: any(map(servers.serves, servers.names)), "the store beside a hung disk")
        replicas.repair_disk(servers, node)
        return
    for victim in servers.names if kind == "all" else [node]:
        pong = servers.backend.ask(victim, "coordination", "<ping/>")
        assert pong is not None
        pid = pong.get("pid")
        resume = f"[ ! -e /proc/{pid} ] || kill -CONT {pid}"  # one of two is killed meanwhile
        servers.script(victim, f"kill -STOP {pid}; sleep {PAUSES[kind]}; {resume}"
                       if kind in PAUSES else f"kill -KILL {pid}")


def trial(servers: Servers, count: int) -> None:
    history, draw = History(servers.names), random.Random(count)
    kinds = draw.choices(["kill", "cut", "all", "process", "pause", "long pause", "disk"],
                         [2, 2, 1, 5, 3, 4, 3], k=count)
    for number, kind in enumerate(kinds, 1):
        print(f"  fault {number} of {count}: {kind}", flush=True)
        inject(servers, kind, draw.choice(servers.names))
        wait(lambda: all(map(servers.serves, servers.names)), f"the store after {kind}")
        history.proceed(kind)
    history.end()
    print(f"  {history.calls} calls are linearizable under",
          ", ".join(f"{kinds.count(kind)} {kind}" for kind in sorted(set(kinds))))
