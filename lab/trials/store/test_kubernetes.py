"""Kubernetes on two nodes. lab/trials/kubernetes prepares them."""
import base64
import os
from collections.abc import Callable

import pytest

from harness.commands import must, run
from harness.namespaces import ADDRESS, lab
from harness.plugin import use
from harness.waiting import expect, wait_until
from store.kube_clients import FOLDER, Api, Objects
from store.servers import Servers, wait

START_SECONDS = 600  # only a stuck cluster needs so long
SECRETS, SECRET_BYTES = 40, 500_000


def configure(servers: Servers) -> None:
    servers.set_up()
    servers.script("node1", f"""
        systole resource create api ocf:lab:ApiServer folder={FOLDER} --meta failure-timeout=60s \
          --op 'monitor interval=10s' --op 'start timeout=300s'
        systole resource clone api --meta interleave=true
        systole resource create api-address IPaddr2 ip={ADDRESS} cidr_netmask=24
        systole constraint add colocation api-address with api-clone
        systole constraint add order api-clone then api-address""")
    must("ip", "-n", "lab-sw", "address", "add", "10.77.0.254/24", "dev", "br0")


def holder(servers: Servers) -> str | None:
    return next((node for node in servers.names
                 if f" {ADDRESS}/" in run("ip", "-n", f"lab-{node}", "address").stdout), None)


def wait_until_whole(servers: Servers) -> None:
    wait_until(lambda: all(servers.backend.listens(node, 6443) for node in servers.names)
               and holder(servers) is not None, START_SECONDS, "both API servers")
    servers.wait_until_online()
    servers.settle()


def ordinary_use() -> None:
    """Large objects, and the streaming list that needs the store's progress notifications."""
    api = Api(60)
    for number in range(SECRETS):
        data = {"release": base64.b64encode(os.urandom(SECRET_BYTES)).decode()}
        made = api.call("POST", "secrets", {"metadata": {"name": f"large-{number}"}, "data": data})
        expect(bool(made), True, f"secret {number} is stored")
    kinds = []
    for event in api.lines("GET", "secrets?watch=1&sendInitialEvents=true&allowWatchBookmarks=true"
                                  "&resourceVersionMatch=NotOlderThan"):
        kinds.append(event.get("type"))
        if kinds[-1] != "ADDED":
            break
    expect(kinds, ["ADDED"] * SECRETS + ["BOOKMARK"], "a streaming list")


def lose(servers: Servers, how: str, with_address: bool) -> None:
    """The delay lets the other node win if both fence."""
    active = holder(servers)
    victim, other = sorted(servers.names, key=lambda node: (node == active) != with_address)
    servers.must(other, "systole", "resource", "update", "power",
                 f"pcmk_delay_base={other}:20s;{victim}:0s")
    servers.settle()
    machine = servers.backend.pid(victim)
    lab(how, victim)
    wait(lambda: servers.backend.pid(victim) not in (None, machine), f"the fencing of {victim}")
    lab("heal", victim)


def black_out(servers: Servers) -> None:
    must("kill", "-KILL", *(str(servers.backend.pid(node)) for node in servers.names))
    wait(lambda: not servers.up(), "the end of both nodes")
    for node in servers.names:
        lab("reboot", node)


def test_kubernetes(request: pytest.FixtureRequest) -> None:
    servers = Servers(2)
    use(request, servers.backend)
    configure(servers)
    wait_until_whole(servers)
    ordinary_use()
    # Secrets have the API server's cache, ConfigMaps have none here, and Events have leases.
    clients = [Objects(kind) for kind in ("configmaps", "secrets", "events")]
    faults: dict[str, Callable[[], None]] = {
        "no fault": lambda: None,
        "the node with the address is lost": lambda: lose(servers, "kill", True),
        "the other node is lost": lambda: lose(servers, "kill", False),
        "the cable is cut": lambda: lose(servers, "cut", True),
        "both lose their power": lambda: black_out(servers)}
    for name, inject in faults.items():
        inject()
        wait_until_whole(servers)
        for client in clients:
            client.check()
        expect(clients[0].relists, 0, "ends of the watch without a cache")
        print(f"{name}: no write for {clients[0].longest_pause:.0f} s;",
              f"{sum(len(client.acknowledged) for client in clients)} objects so far, none lost;",
              f"the watch on the cache has listed again {clients[1].relists} times", flush=True)
        clients[0].longest_pause = 0
