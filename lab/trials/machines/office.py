"""The machines of lab/trials/week: three nodes, a spare one, and an arbiter."""
import importlib
import sys
from collections.abc import Sequence
from pathlib import Path
from types import ModuleType

from harness.commands import TOP, call, say
from harness.debian import Machines, Node
from harness.machines import table
from harness.software import debian_archive
from harness.waiting import Failure
from harness.web_cluster import WebCluster
from machines.pages import debian_packages, read_blocks, run_blocks
from machines.shop import Shop, install_shop

TABLE = [*table(4), ("arbiter", "192.0.2.15", "192.0.2.25")]


def installed_tree(package: Path, work: Path) -> Path:
    """The disk of a machine that has the package and the services, and is no node yet."""
    debian = debian_archive(debian_packages(package, read_blocks(TOP / "docs/install.md")), work)
    return install_shop(debian, package, work, "corosync-qdevice corosync-qnetd")


class Office(Shop):
    """A shop whose cluster the steps make."""

    def __init__(self, hardware: Machines, debian: Path) -> None:
        hardware.start(debian, [])
        WebCluster.__init__(self, hardware, units="nginx")
        self.debian = debian
        self.name_machines(self.machines)
        self.use(3)

    def use(self, count: int) -> None:
        """The cluster has the first so many machines."""
        self.nodes = self.machines[:count]

    def name_machines(self, nodes: Sequence[Node]) -> None:
        hosts = "".join(f"{address} {name}\n" for name, address, _ in TABLE)
        for node in nodes:
            (node.tree / "etc/hosts").write_text(f"127.0.0.1 localhost\n{hosts}", encoding="utf-8")

    def wipe(self, nodes: Sequence[Node], files: Sequence[Path] = ()) -> None:
        """Replaces machines by freshly installed ones, with files in root's home."""
        self.backend.wipe(nodes, self.debian, files)
        self.name_machines(nodes)

    def connect_second_network(self) -> None:
        """Gives each node the cable eth1 to a second switch. It lasts until the node is off."""
        link = ["ip", "-n", self.backend.network, "link"]
        call(*link, "add", "br1", "up", "type", "bridge")
        for node in self.nodes:
            first = Path(f"{node.tree}.pid").read_text(encoding="utf-8").strip()
            call(*link, "add", f"{node.name}-b", "up", "master", "br1", "type", "veth",
                 "peer", "name", "eth1", "netns", first)
            address = node.address.replace("192.0.2.", "198.51.100.")
            node.run(f"ip address add {address}/24 dev eth1; ip link set eth1 up")

    def follow(self, page: str, *sections: str) -> None:
        """Runs the commands of sections of a page in docs/operate."""
        blocks = read_blocks(TOP / f"docs/operate/{page}.md")
        for section in sections:
            chosen = [block for block in blocks if block.section == section]
            if not chosen:
                raise Failure(f"{page}.md has no commands in a section '{section}'")
            run_blocks(chosen, self.machines)

    def refuses(self, command: str, status: int | None, *texts: str) -> None:
        """Runs a command that must fail, with any status if none is given."""
        self.expect(f"if {command} 2>&1; then false; else echo \"(status $?)\"; fi",
                    f"(status {status})" if status else "(status", *texts)

    def obey(self, steps: ModuleType) -> None:
        """Runs the steps and commands of the standard input, until it ends."""
        nodes = {node.name: node for node in self.machines}
        say("ready")
        for line in sys.stdin:
            first, _, command = line.strip().partition(" ")
            step = getattr(importlib.reload(steps), f"test_{first.replace('-', '_')}", None)
            try:
                if first in nodes:
                    say(nodes[first].run(command))
                elif step:
                    step(self)
                else:
                    say(f"there is no step or node '{first}'")
            except Failure as failure:
                say(f"FAILED: {failure}")
            say("ready")
