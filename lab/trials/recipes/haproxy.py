"""HAProxy. The client is on the gateway, so a node that loses the gateway serves nobody."""
import http.client
import socketserver
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler

from harness.client import Client
from harness.commands import call, in_namespace
from harness.waiting import expect
from harness.web_cluster import WEB
from recipes.site import RecipeSite

GATEWAY, PORT = "192.0.2.254", "gateway"
SERVERS = ("192.0.2.31", "192.0.2.32")


class Echo(BaseHTTPRequestHandler):
    """A web server behind the proxy. It answers with the path."""

    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.path.encode())

    def log_message(self, format: str, *args: object) -> None:
        """The proxy checks each server every other second, which is of no interest."""


@contextmanager
def surroundings(switch: str) -> Iterator[str]:
    """Makes the web servers and the gateway. Yields the gateway's network namespace."""
    outside = f"{switch}-gateway"
    for address in SERVERS:
        call("ip", "-n", switch, "address", "add", f"{address}/24", "dev", "br0")
    server = in_namespace(switch, lambda: socketserver.ThreadingTCPServer(("", 80), Echo))
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, daemon=True).start()
    call("ip", "netns", "add", outside)
    try:
        call("ip", "-n", outside, "link", "add", "eth0", "up", "type", "veth", "peer", "name", PORT,
             "netns", switch)
        call("ip", "-n", outside, "address", "add", f"{GATEWAY}/24", "dev", "eth0")
        call("ip", "-n", switch, "link", "set", PORT, "master", "br0", "up")
        yield outside
    finally:
        server.shutdown()
        server.server_close()
        call("ip", "netns", "delete", outside)


def get(number: int) -> bool:
    proxy = http.client.HTTPConnection(WEB, timeout=0.5)
    try:
        proxy.request("GET", f"/{number}")
        return proxy.getresponse().read() == f"/{number}".encode()
    except (OSError, http.client.HTTPException):
        return False
    finally:
        proxy.close()


def run(site: RecipeSite) -> None:
    with surroundings(site.backend.network) as outside:
        site.follow("Install", "Configure HAProxy", "Add it to the cluster")
        with site.watched(lambda number: in_namespace(outside, lambda: get(number))) as client:
            with site.fencing(), client.outage("haproxy, switchover"):
                site.follow("Switch over")
            lose_gateway(site, client)
            lose_node(site, client)
            site.lose_as_forecast(client, "proxy")
            lose_process(site, client)
            lose_gateway_everywhere(site, client)


def lose_gateway(site: RecipeSite, client: Client) -> None:
    with site.fencing(), client.outage("haproxy, one node loses the gateway"):
        site.backend.separate("node2", PORT)
        site.follow("Lose the gateway")
    site.keep_failure("node1")
    holder = site.with_address()
    with site.fencing(), client.outage("haproxy, the gateway returns"):
        site.backend.separate("node2", PORT, apart=False)
        site.follow("Bring the gateway back")
        site.check_healthy()
    expect(site.with_address(), holder, "the proxy's node after the gateway's return")


def lose_node(site: RecipeSite, client: Client) -> None:
    site.follow("Prepare the loss of a node")
    site.settle()
    expect(site.with_address(), ["node2"], "the proxy's node before its loss")
    with site.fencing("node2"), client.outage("haproxy, failover"):
        site.switch("cut", "node2")
        site.follow("Lose a node")
    holder = site.with_address()
    with site.fencing(), client.outage("haproxy, the node returns"):
        site.switch("heal", "node2")
        site.follow("Bring the node back")
        site.check_healthy()
    expect(site.with_address(), holder, "the proxy's node after the return of node2")


def lose_process(site: RecipeSite, client: Client) -> None:
    """Debian's unit restarts by itself, which would hide the failure from the cluster."""
    with site.fencing(), client.outage("haproxy, its processes are killed"):
        site.script(site.with_address()[0], "systemctl kill --signal KILL haproxy")
        site.until("crm_mon -1 | grep -A 1 'Failed Resource Actions' | grep proxy-server")
    site.keep_failure("node1")
    site.run("systole resource cleanup proxy-server --wait")
    site.check_healthy()


def lose_gateway_everywhere(site: RecipeSite, client: Client) -> None:
    """No node is better than another, so the proxy has no reason to move."""
    def await_attribute(value: int) -> None:
        site.until(f"cibadmin -Q | grep -c 'name=\"pingd\" value=\"{value}\"' | grep -x 3")
        site.settle()

    def started() -> list[str]:
        return site.each("systemctl show --property ActiveEnterTimestampMonotonic haproxy")

    await_attribute(1000)  # the first value of a node that has just booted starts `dampen`, too
    before = started()
    with site.fencing():
        call("ip", "-n", site.backend.network, "link", "set", PORT, "nomaster")
        await_attribute(0)
        call("ip", "-n", site.backend.network, "link", "set", PORT, "master", "br0")
        await_attribute(1000)
    client.await_answers("answers after the gateway's return")
    expect(started(), before, "the last starts of the proxy")
