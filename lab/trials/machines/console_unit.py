"""Uses the console as its unit runs it: with few capabilities and a read-only system."""
import json
import shlex
from typing import Any

from harness.debian import Node
from harness.waiting import Failure

PAGES = ["/", "/services/unit", "/nodes/{node}", "/incidents", "/what-if", "/resilience",
         "/configuration", "/parts/events", "/metrics"]
QUESTIONS = ["status", "agents", "agents/ocf:systole:Dummy", "check", "diagram", "history",
             "incidents", "rehearsal"]


class Client:
    """The node has no program for HTTP, so bash sends the requests."""

    def __init__(self, node: Node) -> None:
        self.node = node
        self.token = node.run("systole console token create unit").strip()

    def ask(self, path: str, body: str = "") -> str:
        request = "\r\n".join([
            f"{'POST' if body else 'GET'} {path} HTTP/1.1", "Host: localhost", "Connection: close",
            f"Authorization: Bearer {self.token}", "Content-Type: application/json",
            f"Content-Length: {len(body)}", "", body])
        script = f"exec 3<>/dev/tcp/127.0.0.1/7631; printf %s {shlex.quote(request)} >&3; cat <&3"
        answer = self.node.run(f"bash -c {shlex.quote(script)}").replace("\r\n", "\n")
        if not answer.startswith("HTTP/1.1 200"):
            raise Failure(f"the console answers {path} with:\n{answer[:1500]}")
        return answer.partition("\n\n")[2]

    def act(self, action: str, fields: dict[str, Any], **only_applied: str) -> None:
        path = f"/api/v1/actions/{action}"
        preview = json.loads(self.ask(f"{path}/preview", json.dumps(fields)))["preview"]
        self.ask(path, json.dumps(fields | only_applied | {"basis": preview["basis"]}))


def start_console(node: Node) -> Client:
    node.run("systemctl enable --now systole-console")
    # The console has a low priority, so repeated commands would delay its start.
    # The socket's file may be left from an earlier console.
    node.run("until ss -xl | grep -q /run/systole/console.sock; do sleep 0.2;"
             " systemctl --quiet is-active systole-console || systemctl status systole-console;"
             " done; systole console link")
    return Client(node)


def try_console(node: Node) -> None:
    """The node runs a cluster, and has no certificate of the console."""
    if node.run("systemctl is-active systole-console || true").strip() != "inactive":
        raise Failure("the console runs although nobody has enabled it")
    client = start_console(node)
    client.act("create-resource", {"resource": "unit", "agent": "ocf:systole:Dummy"})
    node.run("crm_resource --wait")
    client.act("restart", {"resource": "unit"})
    for page in PAGES:
        client.ask(page.format(node=node.name))
    for question in QUESTIONS:
        client.ask(f"/api/v1/{question}")
    client.act("delete-resource", {"resource": "unit"})
    node.run("systemctl disable --now systole-console")
    if node.run("systemctl show -P Result systole-console").strip() != "success":
        raise Failure(node.run("journalctl --unit systole-console --lines 30"))
