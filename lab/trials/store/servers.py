"""Systole and etcd on the lab's nodes, and clients on the nodes' loopback interfaces."""
import base64
import http.client
import json
import socket
from collections.abc import Callable
from typing import Any

from harness.cluster import Cluster
from harness.commands import in_namespace
from harness.namespaces import Namespaces
from harness.waiting import wait_until

SYSTOLE, ETCD = 2379, 2479
DATA = "/var/lib/pacemaker"  # a node keeps this folder when it loses its power
Json = dict[str, Any]


def text(value: str) -> str:
    return base64.b64encode(value.encode()).decode()


def wait(condition: Callable[[], bool], what: str) -> None:
    wait_until(condition, 120, what)


def socket_on(node: str) -> socket.socket:
    made = in_namespace(f"lab-{node}", socket.socket)
    made.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return made


class Client(http.client.HTTPConnection):
    def __init__(self, node: str, port: int = SYSTOLE) -> None:
        super().__init__("127.0.0.1", port)
        self.node = node

    def connect(self) -> None:
        self.sock = socket_on(self.node)
        self.sock.settimeout(10)
        self.sock.connect((self.host, self.port))

    def call(self, path: str, body: Json) -> Json:
        """The answer of the JSON gateway; one with `error` if there is none."""
        try:
            self.request("POST", f"/v3/{path}", json.dumps(body).encode())
            answer: Json = json.load(self.getresponse())
            return answer
        except (OSError, http.client.HTTPException) as failure:
            self.close()
            return {"error": str(failure)}


class Servers(Cluster[Namespaces]):
    def __init__(self, count: int) -> None:
        super().__init__(Namespaces(count))

    def spawn(self, node: str, name: str, command: str) -> None:
        """Starts a process whose output is /var/log/NAME.log on the node."""
        self.script(node, f"setsid {command} </dev/null >/var/log/{name}.log 2>&1 &"
                          f" echo $! >/run/{name}.pid")

    def signal(self, node: str, name: str, signal: str) -> None:
        self.script(node, f"kill -{signal} $(cat /run/{name}.pid)")

    def output(self, node: str, name: str) -> str:
        with open(self.backend.path(node, f"/var/log/{name}.log")) as log:
            return log.read()

    def serves(self, node: str, port: int = SYSTOLE) -> bool:
        return "error" not in Client(node, port).call("kv/range", {"key": text("any")})

    def members(self, node: str) -> list[str]:
        """The members of the store as a replica has them; none during a change."""
        status = self.backend.ask(node, "coordination", "<store-status/>")
        if status is None or status.get("changing") == "true":
            return []
        return [member.attrib["node"] for member in status.findall("member")]

    def wait_until_serving(self) -> None:
        wait(lambda: all(map(self.serves, self.names)), "the store")
        self.wait_until_online()

    def start_etcd(self) -> None:
        peers = {node: f"http://10.77.0.{node[4:]}:2480" for node in self.names}
        members = ",".join(f"{node}={url}" for node, url in peers.items())
        own = f"http://127.0.0.1:{ETCD}"
        for node, url in peers.items():
            if not self.backend.listens(node, ETCD):
                self.spawn(node, "etcd", f"etcd --name {node} --data-dir {DATA}/etcd"
                           f" --listen-peer-urls {url} --initial-advertise-peer-urls {url}"
                           f" --listen-client-urls {own} --advertise-client-urls {own}"
                           f" --initial-cluster {members}")
        wait(lambda: all(self.serves(node, ETCD) for node in self.names), "etcd")
