"""The cluster of lab/trials/routine, and the checks around each piece of work."""
import shutil
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from harness.commands import TOP, call
from harness.debian import NODE_TOOL, Machines, Node, unpack
from harness.promises import Event, holders
from harness.waiting import Failure
from harness.web_cluster import INSTALL, WEB, WebCluster, primitive

NEEDED = "corosync, libvotequorum8, pcs, resource-agents, fence-agents, ipmitool, nginx-light"
UNWANTED = "pacemaker, pacemaker-cli-utils"
LEDGER = "ocf:lab:Ledger"
# Lets the agent Ledger and the web server write to a node's ledger.
RECORD = """
install -D Ledger /usr/lib/ocf/resource.d/lab/Ledger
touch /var/log/ledger
mkdir /etc/systemd/system/nginx.service.d
cat >/etc/systemd/system/nginx.service.d/ledger.conf <<X
[Service]
# The same lines as the agent Ledger writes.
ExecStartPre=/bin/sh -c "date '+%%s.%%N server start' >>/var/log/ledger"
ExecStopPost=/bin/sh -c "date '+%%s.%%N server stop' >>/var/log/ledger"
X
"""
WEB_GROUP = ("server", "app")
MOVE_SECONDS = 30  # for the client, on a busy machine


def install_shop(debian: Path, package: Path, work: Path, more: str = "") -> Path:
    """The disk of a machine that is no node yet. `more` names packages with a unit each."""
    tree = work / "installed"
    unpack(debian, tree)
    shutil.copy(package, tree / "root/new.deb")
    shutil.copy(TOP / "lab/agents/Ledger", tree / "root")
    script = (f"cd /root; apt-get update -qq; {INSTALL} ./new.deb {more}"
              f"{RECORD}systemctl --quiet --root=/ disable nginx corosync {more}")
    call(NODE_TOOL, "prepare", str(tree), "sh", "-euc", script, seconds=900)
    return tree


class Entry(NamedTuple):
    """A line of a node's ledger. All nodes have this machine's clock."""
    time: float
    resource: str
    change: str
    node: str


class Shop(WebCluster):
    """A group of an address, a unit and a resource with a secret, and a promotable clone."""

    def __init__(self, machines: Machines, size: int) -> None:
        super().__init__(machines, units="nginx corosync pcsd")
        self.nodes = self.machines[:size]
        self.form("corosync systole")
        self.create("<group id='web'>" + primitive("address", "ocf:heartbeat:IPaddr2", ip=WEB)
                    + primitive("server", "systemd:nginx", monitor="2s")
                    + primitive("app", LEDGER) + "</group>")
        promoted = "<op id='db-watch' name='monitor' interval='9s' timeout='60s' role='Promoted'/>"
        self.create("<clone id='db-clone'><meta_attributes id='db-meta'>"
                    "<nvpair id='db-promotable' name='promotable' value='true'/></meta_attributes>"
                    + primitive("db", LEDGER, promoted) + "</clone>")
        self.run("cibsecret set app token first-secret")
        self.settle()

    def ledger(self) -> list[Entry]:
        return sorted(
            Entry(float(moment), resource, change, node.name)
            for node in self.machines
            for line in (node.tree / "var/log/ledger").read_text(encoding="utf-8").splitlines()
            for moment, resource, change in [line.split()])

    def holders(self) -> dict[str, str]:
        """The node of each resource that may run once; for db, of its promoted instance."""
        roles = {"promote": "start", "demote": "stop"}
        return holders(
            Event(at, node, roles.get(change, "") if resource == "db" else change, resource)
            for at, resource, change, node in self.ledger())

    def holder(self, resource: str) -> Node:
        name = self.holders().get(resource)
        if name is None:
            raise Failure(f"{resource} runs nowhere")
        return next(node for node in self.machines if node.name == name)

    def other(self, node: Node) -> Node:
        return next(other for other in self.nodes if other is not node)

    def settle(self) -> None:
        """Waits until all nodes have joined, everything runs and nothing is left to do."""
        self.await_members()
        self.until("crm_resource --wait && crm_mon -1 | grep -w Promoted")
        for resource in (*WEB_GROUP, "db"):
            self.holder(resource)

    @contextmanager
    def work(self, what: str, may_change: Collection[str] = ()) -> Iterator[None]:
        """Fails after a fencing, a failed operation, or a change of any other resource."""
        before = len(self.ledger())
        with self.load(f"{len(self.nodes)} nodes, {what}", MOVE_SECONDS if may_change else 1):
            yield
            self.settle()
        if unasked := [entry for entry in self.ledger()[before:]
                       if not {entry.resource, f"{entry.resource}@{entry.node}"} & {*may_change}]:
            raise Failure(f"{what}: nobody has asked for {unasked}")
        if history := "".join(self.each("stonith_admin --history '*' --verbose --quiet")).strip():
            raise Failure(f"{what}: the fencing history has {history}")
        if "Failed" in (status := self.run("crm_mon -1")):
            raise Failure(f"{what}: an operation has failed\n{status}")

    def moved_from(self, node: Node) -> list[str]:
        """The resources that have a reason to change when a node leaves."""
        here = [name for name, holder in self.holders().items() if holder == node.name]
        return [*here, f"db@{node.name}"]
