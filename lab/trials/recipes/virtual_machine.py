"""A guest of libvirt. Its serial port shows where it runs, also when a migration breaks."""
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from harness.client import Client
from harness.debian import Node
from harness.waiting import Failure, expect
from recipes.site import STEP_SECONDS, RecipeSite

SERIAL = "var/log/libvirt/qemu/counter.serial"
LINE = re.compile(rb"(?m)^[0-9a-f]{8}$")
PROCESSES = "pgrep --count qemu-system || true"
COPYING = "virsh domjobinfo counter | grep 'Memory processed: *[2-9]\\..* MiB'"


class Counter:
    """Reads the serial ports of all nodes from outside. Together they must show one guest."""

    def __init__(self, nodes: list[Node]) -> None:
        self.nodes, self.read = nodes, dict.fromkeys(nodes, 0)
        self.node, self.value, self.boots = nodes[0], 0, 0

    def new_values(self, node: Node) -> list[int]:
        with suppress(FileNotFoundError), open(node.tree / SERIAL, "rb") as port:
            port.seek(self.read[node])
            lines = b"".join(port.read().rpartition(b"\n")[:2])
            self.read[node] += len(lines)
            return [int(line, 16) for line in LINE.findall(lines)]
        return []

    def has_counted(self, _: int) -> bool:
        """Fails unless each number follows the last one, or is the first of a boot."""
        # The node that counted last is read last and judged first, so a handover is seen in order.
        found = {node: self.new_values(node)
                 for node in sorted(self.nodes, key=lambda node: node is self.node)}
        for node, values in reversed(found.items()):
            for value in values:
                # A migration or a loss of power may cut one line in two.
                if value <= 2 and (self.value > 2 or not self.boots):
                    self.boots += 1
                elif not 0 < value - self.value <= 2:
                    raise Failure(f"once: the guest counted {self.value} on {self.node.name},"
                                  f" and then {value} on {node.name}")
                self.node, self.value = node, value
        return any(found.values())


class Guest:
    def __init__(self, site: RecipeSite, counter: Counter, client: Client) -> None:
        self.site, self.counter, self.client = site, counter, client

    @contextmanager
    def step(self, what: str, ends_on: str, boots: int, *victims: str) -> Iterator[None]:
        """Afterwards the cluster is whole, and the guest has booted so many times."""
        site, counter = self.site, self.counter
        self.client.await_answers(f"the guest before: {what}")
        before = counter.boots
        with site.fencing(*victims), self.client.outage(f"virtual-machine, {what}"):
            yield
            site.await_members()
            site.settle()
        expect((counter.node.name, counter.boots - before), (ends_on, boots),
               f"the guest's node and boots after: {what}")
        expect([name for name, found in zip(site.names, site.each(PROCESSES)) if int(found)],
               [ends_on], "the nodes with a process of the guest")
        site.run("systole resource clear counter; systole resource cleanup counter")
        site.check_healthy()

    def begin_migration(self, source: str, target: str) -> None:
        """Returns while the memory is being copied."""
        self.site.script(source, "virsh migrate-setspeed counter 1;"
                                 f" crm_resource --move --resource counter --node {target}")
        self.site.until(COPYING, source)

    def break_migration(self, source: str, target: str, verb: str, lost: str) -> None:
        """The verb is `off` or `cut`."""
        site = self.site
        self.begin_migration(source, target)
        site.asked = source if lost == target else target
        site.switch(verb, lost)
        expect(self.counter.node.name, source, "effect: the guest's node at the loss")
        self.await_reboot(lost, verb)

    def await_reboot(self, node: str, verb: str) -> None:
        machine = self.site.backend.node(node)
        if verb == "cut":
            self.site.await_fencing(node)
        self.site.wait(machine.is_on, f"the fencing of {node}")
        self.site.keep_failure(self.site.first)
        machine.await_boot()


def run(site: RecipeSite) -> None:
    site.follow("Install", "Describe the guest", "Add it to the cluster")
    # Node1 wins when the nodes lose each other, also on a busy machine.
    site.run("systole resource update power-node1 pcmk_delay_base=15s")
    counter = Counter(list(site.nodes))
    with Client(counter.has_counted, 0.02, STEP_SECONDS) as client:
        guest = Guest(site, counter, client)
        with guest.step("migration", "node2", 0):
            site.follow("Switch over")
        with guest.step("failover", "node1", 1, "node2"):
            site.switch("cut", "node2")
            site.follow("Lose a node", "Bring the node back")
        break_migrations(guest)


def break_migrations(guest: Guest) -> None:
    with guest.step("the source loses its power", "node2", 1, "node1"):
        guest.break_migration("node1", "node2", "off", "node1")
    with guest.step("the source is cut off", "node1", 1, "node2"):
        guest.break_migration("node2", "node1", "cut", "node2")
    # The target may have booted and accepted the guest, so it is fenced again after its reboot.
    with guest.step("the target loses its power", "node1", 1, "node2", "node2"):
        guest.break_migration("node1", "node2", "off", "node2")
