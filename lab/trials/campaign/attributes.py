"""A transient attribute that each node sets before a fault, and what may become of it."""
import time

from harness.namespaces import Namespaces
from harness.promises import Loss
from harness.waiting import wait_until

NAME = "before-fault"
GUARANTEE = "attributes"


class Attributes:
    def __init__(self, nodes: Namespaces, number: int) -> None:
        self.nodes = nodes
        self.value = str(number)
        self.since = time.time()
        for node in nodes.names:
            update = f"<update node='{node}' name='{NAME}' value='{number}' private='true'/>"
            wait_until(lambda: nodes.ask(node, "attributes", update) is not None, 30,
                       f"{node} to set an attribute", GUARANTEE)
        self.boots = {node: nodes.pid(node) for node in nodes.names}
        self.managers = {node: self.manager(node) for node in nodes.names}

    def manager(self, node: str) -> str | None:
        pong = self.nodes.ask(node, "attributes", "<ping/>")
        return None if pong is None else pong.get("incarnation")

    def has(self, node: str) -> bool | None:
        answer = self.nodes.ask(node, "attributes", "<attributes/>")
        if answer is None or answer.get("synchronised") != "true":
            return None
        return any((entry.get("node"), entry.get("name"), entry.get("value"))
                   == (node, NAME, self.value) for entry in answer.iter("attribute"))

    def check(self, losses: list[Loss]) -> None:
        """A restarted manager depends on its peers, which may all be gone. It is not judged."""
        fenced = {loss.node for loss in losses if loss.begin > self.since}
        for node in self.nodes.names:
            if self.nodes.pid(node) != self.boots[node]:
                wait_until(lambda: self.has(node) is False, 10,
                           f"the attribute of {node} to end with its reboot", GUARANTEE)
            elif node not in fenced and self.manager(node) == self.managers[node]:
                wait_until(lambda: self.has(node) is True, 10,
                           f"the attribute of {node}, which was not fenced", GUARANTEE)
