"""Databases with a copy per node, one of which the cluster promotes."""
import glob
import xml.etree.ElementTree as ET
from contextlib import ExitStack
from pathlib import Path

from harness.commands import must, run
from harness.configuration import address, address_follows_primary, promotable
from harness.namespaces import ADDRESS, LAB
from services.service import DATA, Service, numbers, request

POSTGRESQL = """listen_addresses = '*'
wal_keep_size = 128MB
wal_receiver_timeout = 5s
wal_retrieve_retry_interval = 500ms
"""

# A demoted primary connects to itself until the address goes. PostgreSQL has no limit for a login
# that gets no answer then.
KEEPALIVE = "keepalives_idle=2 keepalives_interval=1 tcp_user_timeout=5000"

# Without `replicaof` a server starts as a primary, until its agent has demoted it.
REDIS = f"""replicaof no-such-master 6379
bind 0.0.0.0
protected-mode no
dir {DATA}/redis
dbfilename dump.rdb
logfile /var/log/redis/redis.log
repl-diskless-sync-delay 0
"""


def postgresql(program: str) -> str:
    return max(glob.glob(f"/usr/lib/postgresql/*/bin/{program}"))


def psql(host: str, statement: str) -> tuple[str, ...]:
    return postgresql("psql"), "-XAtq", "-h", host, "-U", "postgres", "-c", statement


class PostgreSql(Service):
    title = "PostgreSQL (`pgsql`), synchronous replication"
    packages: tuple[str, ...] = ("postgresql",)
    home = f"{DATA}/postgresql"

    def create(self, cleanup: ExitStack) -> None:
        first, *others = self.cluster.names
        data = f"{self.home}/data"
        self.cluster.script(first, f"""
            mkdir -p {DATA}
            install -d -o postgres {self.home}
            runuser -u postgres -- {postgresql('initdb')} --no-sync --auth=trust {data}
            echo 'CREATE TABLE writes (number int)' |
              runuser -u postgres -- {postgresql('postgres')} --single -D {data}
            echo 'host all,replication all samenet trust' >>{data}/pg_hba.conf
            echo "{POSTGRESQL}" >>{data}/postgresql.conf""")
        for node in others:
            self.cluster.script(node, f"mkdir -p {DATA}\n"
                                      f"cp -a {LAB}/nodes/{first}{self.home} {DATA}")

    def boot(self, node: str) -> None:
        self.cluster.must(node, "install", "-d", "-o", "postgres", "/run/postgresql",
                          "/var/log/postgresql")

    def resources(self) -> str:
        return address("pgsql", ADDRESS) + promotable("pgsql", "pgsql", {
            "pgctl": postgresql("pg_ctl"), "psql": postgresql("psql"),
            "pgdata": f"{self.home}/data", "tmpdir": f"{self.home}/tmp",
            "logfile": "/var/log/postgresql/server.log", "rep_mode": "sync",
            "node_list": " ".join(self.cluster.names), "master_ip": ADDRESS,
            "restore_command": "false"})

    def constraints(self) -> str:
        return address_follows_primary("pgsql")

    def redundant(self) -> bool:
        """The agent promotes only a replica that it has recorded as synchronous."""
        cib = self.cluster.must(self.cluster.names[0], "cibadmin", "-Q")
        return '"HS:sync"' in cib and cib.count('"STREAMING|') == len(self.cluster.names) - 1

    def serves(self, node: str) -> bool:
        sockets = self.cluster.backend.path(node, "/run/postgresql")
        return run(*psql(sockets, "SELECT pg_is_in_recovery()"), timeout=2).stdout == "f\n"

    def write(self, number: int) -> bool:
        return request(5432, *psql(ADDRESS, f"INSERT INTO writes VALUES ({number})")) is not None

    def lost(self, acknowledged: set[int]) -> set[int]:
        return acknowledged - numbers(must(*psql(ADDRESS, "SELECT number FROM writes")))


class Paf(PostgreSql):
    """Any replica confirms a write, and the agent promotes the one that has most."""

    title = "PostgreSQL (PAF), synchronous replication"
    packages = ("postgresql", "resource-agents-paf")
    home = f"{DATA}/paf"
    switches = "paf-clone"

    def create(self, cleanup: ExitStack) -> None:
        super().create(cleanup)
        for number, node in enumerate(self.cluster.names):
            primary = f"host={ADDRESS} user=postgres application_name={node} {KEEPALIVE}"
            standby = f"install -o postgres /dev/null {self.home}/data/standby.signal"
            self.cluster.script(node, f"""
                cd {self.home}/data
                echo "synchronous_standby_names = '*'
                primary_conninfo = '{primary}'
                " >>postgresql.conf
                sed -i '1i host replication all {ADDRESS}/32 reject' pg_hba.conf
                sed -i '1i host replication all {node} reject' pg_hba.conf
                cp -a . ../backup
                {standby if number else ''}""")

    def repair(self, node: str) -> None:
        """PAF cannot stop a crashed primary, so its node would be fenced at each return."""
        self.cluster.script(node, f"""
            cd {self.home}; mv data crashed; mv backup data
            install -o postgres /dev/null data/standby.signal""")

    def resources(self) -> str:
        clone = promotable("paf", "pgsqlms", {
            "bindir": str(Path(postgresql("pg_ctl")).parent), "pgdata": f"{self.home}/data",
            "pghost": "/run/postgresql"})
        return address("paf", ADDRESS) + clone.replace("'4s'", "'4s' role='Unpromoted'")

    def constraints(self) -> str:
        return address_follows_primary("paf")

    def redundant(self) -> bool:
        """The primary gives each replica that streams a positive score."""
        nodes = self.cluster.must(self.cluster.names[0], "cibadmin", "-Q", "-o", "nodes")
        scores = [int(pair.get("value", "0")) for pair in ET.fromstring(nodes).iter("nvpair")
                  if pair.get("name") == "master-paf"]
        streaming = request(5432, *psql(ADDRESS, "SELECT state FROM pg_stat_replication")) or ""
        return (sum(score > 1 for score in scores) == len(self.cluster.names)
                and streaming.count("streaming") == len(self.cluster.names) - 1)


class Redis(Service):
    title = "Redis (`redis`), replication with `WAIT`"
    packages = ("redis-server",)
    client = ("redis-cli", "-h", ADDRESS)

    def boot(self, node: str) -> None:
        self.cluster.must(node, "install", "-d", "-o", "redis", f"{DATA}/redis", "/var/log/redis")
        Path(self.cluster.backend.path(node, f"{DATA}/redis.conf")).write_text(REDIS)

    def resources(self) -> str:
        return (address("redis", ADDRESS)
                + promotable("redis", "redis", {"config": f"{DATA}/redis.conf"}))

    def constraints(self) -> str:
        return address_follows_primary("redis")

    def replicas(self) -> int:
        return (request(6379, *self.client, "INFO", "replication") or "").count("state=online")

    def redundant(self) -> bool:
        return self.replicas() == len(self.cluster.names) - 1

    def serves(self, node: str) -> bool:
        path = self.cluster.backend.path(node, "/run/redis/redis.sock")
        return run("redis-cli", "-s", path, "ROLE", timeout=2).stdout.startswith("master")

    def write(self, number: int) -> bool:
        """A write counts when each replica has it, since the agent may promote any of them."""
        copies = max(1, self.replicas())
        commands = f"SET {number} 1\nWAIT {copies} 200"
        script = f"echo '{commands}' | timeout 1 {' '.join(self.client)}"
        return request(6379, "sh", "-c", script) == f"OK\n{copies}\n"

    def lost(self, acknowledged: set[int]) -> set[int]:
        return acknowledged - numbers(must(*self.client, "KEYS", "*"))
