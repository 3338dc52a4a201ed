"""The store follows the nodes of corosync.conf, and goes on in the part that survives."""
import re
import shutil
from pathlib import Path

import pytest

from harness.namespaces import LAB, Namespaces, lab
from harness.plugin import use
from harness.waiting import expect
from store import replicas
from store.history import History, inject
from store.servers import Servers, wait

MACHINES = ["node1", "node2", "node3", "node4"]

pytestmark = pytest.mark.steps


@pytest.fixture(autouse=True)
def machines(request: pytest.FixtureRequest) -> None:
    use(request, Namespaces(len(MACHINES)))


class Changing(Servers):
    """A new cluster on the first machines. The others are off."""

    def __init__(self, count: int, *quorum: str) -> None:
        super().__init__(count)
        self.quorum = quorum
        for node in MACHINES:
            lab("off", node)
            state = Path(f"{LAB}/nodes/{node}{replicas.STATE}")
            if state.exists():
                shutil.rmtree(state)
        self.write_list()
        for node in self.names:
            lab("on", node)
        self.set_up()
        self.must("node1", "crm_resource", "-r", "power", "-p", "pcmk_host_list",
                  "-v", " ".join(MACHINES))
        self.history = History(MACHINES)
        self.check("the start")

    def write_list(self) -> None:
        options = [*self.quorum, f"two_node: {int(len(self.names) == 2)}"]
        quorum = "\n".join(["quorum {", "provider: corosync_votequorum", *options, "}"])
        nodes = "".join(f"node {{\nname: {node}\nnodeid: {node[4:]}\n"
                        f"ring0_addr: 10.77.0.{node[4:]}\n}}\n" for node in self.names)
        for node in self.names:
            file = Path(LAB, "nodes", node, "etc/corosync/corosync.conf")
            head = re.sub(r"quorum \{[^}]*\}", quorum, file.read_text().split("nodelist")[0])
            file.write_text(f"{head}nodelist {{\n{nodes}}}\n")

    def relist(self, names: list[str]) -> None:
        self.backend.names = names
        self.write_list()
        self.must(names[0], "corosync-cfgtool", "-R")

    def check(self, what: str, members: list[str] | None = None) -> None:
        """The nodes that are up serve, with these members; by default with all nodes."""
        wait(lambda: all(self.members(node) == (members or self.names) and self.serves(node)
                         for node in self.up()), f"the store and its members after {what}")
        self.history.proceed(what)
        print(f"  {what}: the members are {' '.join(members or self.names)}", flush=True)

    def join(self, node: str) -> None:
        self.relist([*self.names, node])
        lab("on", node)
        self.wait_until_online()
        self.check(f"{node} is added")

    def remove(self, node: str) -> None:
        self.relist([one for one in self.names if one != node])
        self.check(f"{node} is removed")
        self.must(self.names[0], "crm_node", "--force", "--remove", node)

    def stop(self, node: str) -> None:
        lab("stop", node, timeout=240)
        lab("off", node)

    def fault(self, kind: str, node: str) -> None:
        inject(self, kind, node)
        self.wait_until_serving()
        self.check(f"{kind} on {node}")

    def lose(self, *nodes: str) -> None:
        """The nodes lose their power at once, and stay off after their fencing."""
        witness = next(node for node in self.up() if node not in nodes)
        for node in nodes:
            lab("kill", node)
        wait(lambda: all(self.is_down(node, witness) for node in nodes), f"the fencing of {nodes}")

    def is_down(self, node: str, witness: str) -> bool:
        state = f"//node_state[@uname='{node}'][@expected='down']"
        return self.exec(witness, "cibadmin", "-Q", "--xpath", state).returncode == 0

    def bring_back(self) -> None:
        for node in set(self.names) - set(self.up()):
            lab("on", node)
        self.wait_until_serving()
        self.check("all nodes are back")

    def finish(self) -> None:
        self.history.end()
        expect(list(Path(LAB).glob(f"nodes/*{replicas.STATE}/coordination/displaced-*")), [],
               "displaced copies")
        print(f"{self.history.calls} calls are linearizable")


def test_grow() -> None:
    nodes = Changing(1)
    # Of two nodes that are cut apart, the one that has once been alone loses.
    nodes.must("node1", "crm_resource", "-r", "power", "-p", "pcmk_delay_base", "-v", "node2:20s")
    nodes.fault("process", "node1")
    nodes.join("node2")
    nodes.fault("cut", "node1")
    nodes.join("node3")
    nodes.fault("long pause", "node1")
    nodes.join("node4")
    nodes.fault("disk", "node2")
    nodes.option("stonith-action", "off")
    nodes.lose("node1")
    nodes.remove("node1")
    nodes.fault("all", "node2")
    nodes.stop("node2")
    nodes.remove("node2")
    nodes.lose("node3")
    nodes.check("node3 is lost")
    nodes.bring_back()
    nodes.stop("node4")
    nodes.remove("node4")
    nodes.fault("process", "node3")
    nodes.finish()


def test_halves() -> None:
    nodes = Changing(4, "auto_tie_breaker: 1")
    nodes.option("stonith-action", "off")
    nodes.lose("node3", "node4")
    members = ["node1", "node2", "node4"]
    nodes.check("half is lost", members)
    for node in nodes.up():
        inject(nodes, "process", node)
    nodes.check("both replicas have restarted", members)
    nodes.bring_back()
    nodes.finish()


def test_last_man() -> None:
    nodes = Changing(4, "last_man_standing: 1", "last_man_standing_window: 1000",
                     "auto_tie_breaker: 1", "wait_for_all: 1")
    nodes.option("stonith-action", "off")
    for left in (3, 2, 1):
        wait(lambda: f"Expected votes:   {left + 1}"
             in nodes.exec("node1", "corosync-quorumtool", "-s").stdout, "the expected votes")
        nodes.lose(MACHINES[left])
        nodes.check(f"{MACHINES[left]} is lost", MACHINES[:max(2, left)])
    nodes.bring_back()
    nodes.finish()
