"""Machines of which some form a cluster, and what the trials do to them."""
import time
from collections.abc import Callable, Sequence

from harness.commands import call, say
from harness.debian import Machines, Node
from harness.waiting import Failure, wait_until
from harness.web_cluster import INSTALL, WEB, WebCluster

LIMIT_SECONDS = 180
REPLACE_PACEMAKER = f"{INSTALL} ./systole-pacemaker.deb"


def wait(condition: Callable[[], bool], what: str) -> None:
    wait_until(condition, LIMIT_SECONDS, f"the {what}", pause=0.2)


class Site(WebCluster):
    def __init__(self, machines: Machines) -> None:
        super().__init__(machines, units="nginx")

    def use(self, nodes: Sequence[Node]) -> None:
        """These machines are the cluster, and commands run on the first."""
        self.nodes, self.asked = nodes, nodes[0].name

    def authorise(self, nodes: Sequence[Node]) -> None:
        for node in nodes:
            node.run("systemctl enable --now --no-block pcsd")
        self.until(f"pcs host auth {' '.join(node.name for node in nodes)} -u hacluster -p secret")

    def for_pcs(self, node: Node) -> str:
        """The name with the address, since Debian resolves a machine's own name to 127.0.1.1."""
        return f"{node.name} addr={self.address(node)[0]}"

    def set_up_by_pcs(self, name: str = "shop") -> None:
        self.run(f"pcs cluster setup {name} {' '.join(map(self.for_pcs, self.nodes))}"
                 " totem token=5000 --start --enable --wait=120")

    def add_devices_by_pcs(self, nodes: Sequence[Node]) -> None:
        for node in nodes:
            self.run(f"pcs stonith create power-{node.name} fence_ipmilan"
                     f" ip={self.address(node)[1]} username=admin password=open-sesame"
                     f" pcmk_host_list={node.name}")

    def add_web_by_pcs(self) -> None:
        self.run("pcs resource defaults update resource-stickiness=100;"
                 f"pcs resource create address ocf:heartbeat:IPaddr2 ip={WEB} --group web;"
                 "pcs resource create server ocf:heartbeat:nginx op monitor interval=10s"
                 " timeout=60s --no-default-ops --group web --wait")

    def place(self, resource: str) -> Node:
        name = self.run(f"crm_resource --quiet --locate --resource {resource}").split()[0]
        return next(node for node in self.machines if node.name == name)

    def lose(self, node: Node) -> None:
        """Cuts a node off, and waits until the others have had it fenced."""
        self.asked = next(name for name in self.names if name != node.name)
        boot, begun = node.process, time.monotonic()
        node.cable("down")
        wait(lambda: node.process is not boot or not node.is_on(), f"fencing of {node.name}")
        say(f"{node.name} was cut off, and fenced after {time.monotonic() - begun:.0f} s")

    def serves(self) -> None:
        """Waits until the web server answers the switch."""
        ask = f"import urllib.request as web; web.urlopen('http://{WEB}', timeout=2)"
        call("ip", "netns", "exec", self.nodes[0].network, "timeout", str(LIMIT_SECONDS), "sh",
             "-c", f'until env -i python3 -c "{ask}" 2>/dev/null; do sleep 0.3; done')

    def settle(self) -> None:
        self.await_members()
        self.run("crm_resource --wait --timeout=180s")
        self.asked = self.names[0]

    def hand_over(self, direction: str, traces: str) -> None:
        """`traces` prints what changes when a resource is restarted."""
        before = [node.run(traces) for node in self.machines]
        with self.load(f"systole takeover --{direction}", allowed_outage=0):
            self.run(f"systole takeover --{direction}", seconds=600)
            self.settle()
        if (after := [node.run(traces) for node in self.machines]) != before:
            raise Failure(f"a resource was restarted:\n{before}\n{after}")
        self.expect("crm_mon --version", "Pacemaker 2" if direction == "back" else "(systole ")
        if "Failed Resource" in (status := self.run("crm_mon -1")) or "unmanaged" in status:
            raise Failure(f"the cluster is not healthy after the takeover:\n{status}")
