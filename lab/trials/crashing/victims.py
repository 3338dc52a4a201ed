"""The services of the trial. Each runs on one node, with Debian's software and agent."""
import socket
from dataclasses import dataclass

from harness.configuration import pairs
from services.replicated import postgresql
from services.service import DATA

INTERVAL = 30
NODE = "node1"
HOST = "10.77.0.1"
# A packet of PostgreSQL's protocol 3.0 that asks for a session, and the beginning of the consent.
LOGIN = b"\0\0\0\x17\0\x03\0\0user\0postgres\0\0"
ADMITTED = b"R"


@dataclass(frozen=True)
class Victim:
    """`pid_file` names its main process; `prepare` is a script for its node."""

    title: str
    agent: str
    parameters: dict[str, str]
    prepare: str
    pid_file: str
    port: int
    request: bytes = b"GET / HTTP/1.0\r\n\r\n"
    answer: bytes = b"HTTP/1.1 200"

    def answers(self) -> bool:
        try:
            with socket.create_connection((HOST, self.port), timeout=2) as connection:
                connection.sendall(self.request)
                return connection.recv(100).startswith(self.answer)
        except OSError:
            return False


def primitive(name: str, agent: str, parameters: dict[str, str], interval: int = INTERVAL) -> str:
    return (f"<primitive id='{name}' {agent}>{pairs('instance_attributes', name, parameters)}"
            f"<operations><op id='{name}-monitor' name='monitor' interval='{interval}s'/>"
            "</operations></primitive>")


def nginx(name: str, port: int) -> str:
    return f"""mkdir -p {DATA} /var/log/nginx
cat >{DATA}/{name}.conf <<END
pid /run/{name}.pid;
error_log /var/log/nginx/{name}.log;
worker_processes 2;
events {{}}
http {{ access_log off; server {{ listen {port}; return 200; }} }}
END
"""


UNIT = f"""cat >/run/systemd/system/web.service <<END
[Service]
Type=forking
PIDFile=/run/unit.pid
ExecStart=/usr/sbin/nginx -c {DATA}/unit.conf
END
systemctl daemon-reload
"""

DATABASE = f"""mkdir -p {DATA}
install -d -o postgres {DATA}/db /run/postgresql /var/log/postgresql
runuser -u postgres -- {postgresql('initdb')} --no-sync --auth=trust {DATA}/db
echo 'host all all samenet trust' >>{DATA}/db/pg_hba.conf
echo "listen_addresses = '*'" >>{DATA}/db/postgresql.conf
"""

VICTIMS = {
    "unit": Victim("nginx as a unit", "class='systemd' type='web'", {},
                   nginx("unit", 81) + UNIT, "/run/unit.pid", 81),
    "nginx": Victim("nginx by its OCF agent", "class='ocf' provider='heartbeat' type='nginx'",
                    {"configfile": f"{DATA}/nginx.conf"}, nginx("nginx", 80), "/run/nginx.pid", 80),
    "postgresql": Victim(
        "PostgreSQL (`pgsql`)", "class='ocf' provider='heartbeat' type='pgsql'",
        {"pgctl": postgresql("pg_ctl"), "psql": postgresql("psql"), "pgdata": f"{DATA}/db",
         "logfile": "/var/log/postgresql/server.log"},
        DATABASE, f"{DATA}/db/postmaster.pid", 5432, LOGIN, ADMITTED)}
