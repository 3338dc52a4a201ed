"""Debian nodes at the point where a recipe begins: a cluster that has only its fence devices."""
import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from harness.client import Client
from harness.commands import call, in_namespace, say
from harness.debian import NODE_TOOL, Machines, unpack
from harness.promises import Observer
from harness.software import archive_after, debian_archive, make_packages
from harness.waiting import expect
from harness.web_cluster import WEB, WebCluster
from machines.pages import debian_packages
from recipes.page import Page
from recipes.steps import Steps
from services.service import request

AGENTS = "resource-agents, fence-agents, ipmitool"  # as in docs/install.md
REQUEST_PAUSE, LOOK_PAUSE = 0.1, 0.2
REQUEST_SECONDS = 5
STEP_SECONDS = 480  # the longest is the start of three databases on a busy machine


def installed_tree(page: Page, work: Path) -> Path:
    """The disk of a machine with our package and with those that the page installs."""
    package = make_packages(work)[0]
    base = debian_archive(f"{debian_packages(package, [])}, {AGENTS}", work)
    tree = work / "installed"
    unpack(archive_after(base, "\n".join(page.installations()), work), tree)
    package.rename(tree / "root/systole.deb")
    call(NODE_TOOL, "prepare", str(tree), "dpkg", "--install", "/root/systole.deb", seconds=900)
    return tree


class RecipeSite(WebCluster, Steps[Machines]):
    repeat_seconds = 1

    def __init__(self, machines: Machines, page: Page) -> None:
        self.page, self.debian = page, installed_tree(page, machines.work)
        machines.wait_seconds = machines.command_seconds = STEP_SECONDS
        machines.start(self.debian, [])
        super().__init__(machines, units="corosync")
        self.form("corosync systole")

    def ask(self, host: str, port: int, command: Sequence[str]) -> str | None:
        """Runs one of Debian's client programs outside the nodes. None if it gets no answer."""
        return in_namespace(self.backend.network, lambda: request(
            port, "chroot", str(self.debian), *command, host=host, seconds=REQUEST_SECONDS))

    def power_cycle_all(self) -> None:
        for verb in ("off", "on"):
            for node in self.nodes:
                node.power(verb)
        for node in self.nodes:
            node.await_boot()

    def with_address(self) -> list[str]:
        return [node.name for node in self.nodes if node.has_address(WEB)]

    @contextmanager
    def forecast(self, client: Client, service: str) -> Iterator[str]:
        """Yields the node of a service. Prints the expected outage beside that of the block."""
        status = "systole status --output-as=json"
        self.until(f"{status} | grep -F '\"service\":\"{service}\",\"node\"'")
        [failover] = [one for one in json.loads(self.run(status))["result"]["failovers"]
                      if one["service"] == service]
        expect(failover["obstacle"], None, f"the obstacle to a failover of {service}")
        with client.outage(f"{self.page.recipe}, {failover['node']} is lost"):
            yield failover["node"]
        say(f"FORECAST {self.page.recipe}: {failover['outage']}")

    def lose_as_forecast(self, client: Client, service: str) -> None:
        with self.forecast(client, service) as node:
            self.switch("off", node)
            self.wait(lambda: self.with_address() not in ([], [node]), "the move of the address")
        self.backend.node(node).await_boot()
        self.check_healthy()

    @contextmanager
    def watched(self, write: Callable[[int], bool],
                *single: Callable[[], list[str]]) -> Iterator[Client]:
        """Runs a client. The address, and what each further function finds, must be on one node."""
        def twice() -> list[str]:
            # The nodes are asked one after the other, and a service may move in between.
            return [f"{look.__name__} {found}" for look in (self.with_address, *single)
                    if len(found := look()) > 1 and look() == found]

        with (Client(write, REQUEST_PAUSE, STEP_SECONDS) as client,
              Observer(twice, LOOK_PAUSE) as observer):
            yield client
        observer.check()
