"""A client that changes the CIB during the whole campaign."""
import random
import threading
import time

from harness.namespaces import Namespaces


class Client(threading.Thread):
    """Changes the CIB five times per second and remembers which changes were acknowledged."""

    def __init__(self, nodes: Namespaces, draw: random.Random) -> None:
        super().__init__(daemon=True)
        self.nodes = nodes
        self.draw = draw
        self.acknowledged: dict[str, str] = {}
        self.asked = 0
        self.turn = threading.Lock()  # whoever holds it keeps the client from sending
        self.end = False

    def run(self) -> None:
        while not self.end:
            with self.turn:
                up = self.nodes.up()
                if up:
                    self.write(self.draw.choice(up))
            time.sleep(0.2)

    def write(self, node: str) -> None:
        self.asked += 1
        name = f"c{self.asked}"
        change = ("<change><modify section='crm_config' create='true'>"
                  "<cluster_property_set id='faults'>"
                  f"<nvpair id='faults-{name}' name='{name}' value='{node}'/>"
                  "</cluster_property_set></modify></change>")
        answer = self.nodes.ask(node, "cib", change, timeout=45)
        if answer is not None and answer.tag == "changed":
            self.acknowledged[f"faults-{name}"] = node
