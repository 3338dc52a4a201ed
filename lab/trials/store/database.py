"""Patroni and PostgreSQL with Patroni's default times, under a client that writes."""
import json
import os
import threading
import time

from harness.commands import run
from harness.namespaces import lab
from harness.waiting import expect
from services.replicated import postgresql, psql
from store import answers, recorder
from store.servers import DATA, SYSTOLE, Json, Servers, wait


class Database:
    def __init__(self, servers: Servers, port: int) -> None:
        self.servers, self.port = servers, port
        self.home = f"{DATA}/patroni-{port}"
        self.written: list[tuple[float, str, int]] = []  # when it began, where, and what
        self.writing = True

    def settings(self, node: str) -> Json:
        return {
            "scope": "db", "name": node,
            "etcd3": {"host": f"127.0.0.1:{self.port}", "use_proxies": True},
            "restapi": {"listen": f"{node}:8008", "connect_address": f"{node}:8008"},
            "watchdog": {"mode": "off"},
            "bootstrap": {"dcs": {"synchronous_mode": True}, "initdb": ["no-sync"]},
            "postgresql": {
                "listen": "0.0.0.0:5432", "connect_address": f"{node}:5432",
                "data_dir": f"{self.home}/data", "pgpass": f"{self.home}/pgpass",
                "bin_dir": os.path.dirname(postgresql("initdb")),
                "basebackup": {"checkpoint": "fast"},
                "parameters": {"unix_socket_directories": "/tmp"},
                "pg_hba": ["local all all trust", "host all,replication all samenet trust"],
                "authentication": {"superuser": {"username": "postgres"},
                                   "replication": {"username": "copier", "password": "lab"}}}}

    def sql(self, node: str, statement: str) -> str | None:
        done = run("nsenter", f"--net=/run/netns/lab-{node}", *psql("127.0.0.1", statement),
                   timeout=3)
        return done.stdout if done.returncode == 0 and "WARNING" not in done.stdout else None

    def control(self, *words: str) -> str:
        return self.servers.exec("node1", "patronictl", "-c", f"{self.home}/yml", *words).stdout

    def pair(self) -> tuple[str, str]:
        """Waits for a leader and its synchronous standby."""
        roles: dict[str, str] = {}

        def complete() -> bool:
            listed = self.control("list", "-f", "json")
            roles.clear()
            roles.update((member["Role"], member["Member"])
                         for member in (json.loads(listed) if listed[:1] == "[" else []))
            return {"Leader", "Sync Standby"} <= roles.keys()

        wait(complete, "a leader and a synchronous standby")
        return roles["Leader"], roles["Sync Standby"]

    def write(self) -> None:
        """Tries all nodes in turn. Two primaries would show as a change back and forth."""
        number = 0
        while self.writing:
            for node in self.servers.names:
                number, begun = number + 1, time.time()
                if self.sql(node, f"INSERT INTO writes VALUES ({number})") is not None:
                    self.written.append((begun, node, number))
            time.sleep(0.1)

    def written_on(self, node: str) -> None:
        since = time.time()
        wait(lambda: any(at > since and by == node for at, by, _ in self.written), "a write")

    def start(self) -> None:
        for node in self.servers.names:
            self.servers.script(node, f"install -d -o postgres {self.home}\n"
                                      f"echo '{json.dumps(self.settings(node))}' >{self.home}/yml")
            self.servers.spawn(node, "patroni", "setpriv --reuid postgres --regid postgres"
                               f" --init-groups env HOME={self.home} patroni {self.home}/yml")

    def stop(self, node: str) -> None:
        self.servers.signal(node, "patroni", "TERM")
        self.servers.script(node, "tail --pid=$(cat /run/patroni.pid) -s 0.1 -f /dev/null")

    def trial(self) -> None:
        self.start()
        first, second = self.pair()
        self.sql(first, "CREATE TABLE writes (number int)")
        writer = threading.Thread(target=self.write, daemon=True)
        writer.start()
        self.written_on(first)
        self.control("switchover", "--force", "--leader", first, "--candidate", second, "db")
        self.written_on(second)

        _, third = self.pair()
        lost = time.time()
        lab("kill", second)
        self.written_on(third)
        print(f"  writes resume {time.time() - lost:.1f} s after the loss of the leader")
        self.writing = False
        writer.join()

        places = [node for _, node, _ in self.written]
        expect([node for i, node in enumerate(places) if places[i - 1:i] != [node]],
               [first, second, third], "the primaries")
        kept = set(map(int, (self.sql(third, "SELECT * FROM writes") or "").split()))
        expect({number for _, _, number in self.written} - kept, set(), "lost transactions")
        print(f"  all {len(places)} acknowledged transactions are kept")
        for node in set(self.servers.names) - {second}:
            self.stop(node)


def on_systole(servers: Servers) -> None:
    Database(servers, SYSTOLE).trial()


def on_etcd(servers: Servers) -> None:
    recorded_from = answers.level(answers.both(servers))
    session = recorder.Recorder(servers.names)
    Database(servers, recorder.PORT).trial()
    servers.wait_until_serving()
    clients = answers.both(servers)
    base = answers.level(clients)
    answers.compare(clients, base, session.replay(base - recorded_from), "recorded")
