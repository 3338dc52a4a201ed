"""Which devices the lab has, what each of their plugs feeds, and in which order they fence.

Two power units have one outlet per node. Most nodes have two supplies, one on each unit. Every
third node has one supply. Each node has a management board, which switches all its supplies. A
storage switch has one port per node.
"""
from dataclasses import dataclass
from typing import NamedTuple

UNITS = ("unit-a", "unit-b")
BOARD = "board"
STORAGE = "storage"
DEVICES = (*UNITS, BOARD, STORAGE)


class Plug(NamedTuple):
    """An outlet of a power unit, a node's management board, or a port of the storage switch."""

    device: str
    name: str


@dataclass(frozen=True)
class Wiring:
    """What feeds each node.

    A supply is the set of the plugs that can cut it, as in spec/fencing. A port is the node's only
    path to the storage.
    """

    supplies: dict[str, tuple[frozenset[Plug], ...]]
    ports: dict[str, Plug]

    def plugs(self, node: str) -> frozenset[Plug]:
        """The plugs that can cut the power of a node."""
        return frozenset().union(*self.supplies[node])

    def plug(self, device: str, node: str) -> Plug | None:
        """The plug of this device that serves the node, if there is one."""
        for plug in (*self.plugs(node), self.ports[node]):
            if plug.device == device:
                return plug
        return None

    def node(self, plug: Plug) -> str | None:
        """The node that a plug serves."""
        for node in self.supplies:
            if plug == self.plug(plug.device, node):
                return node
        return None

    def has_two_supplies(self, node: str) -> bool:
        return len(self.supplies[node]) == 2

    def levels(self, node: str) -> list[tuple[str, ...]]:
        """The devices of each topology level.

        The storage is cut last. If a fencing is abandoned halfway, no node runs without its
        storage. The second level lets a node return whose power was cut before the storage switch
        failed.
        """
        if self.has_two_supplies(node):
            return [(*UNITS, STORAGE), UNITS, (BOARD,)]
        return [UNITS[:1], (BOARD,)]


def wire(nodes: list[str]) -> Wiring:
    supplies = {}
    ports = {}
    for number, node in enumerate(nodes, start=1):
        units = UNITS if number % 3 else UNITS[:1]
        supplies[node] = tuple(frozenset({Plug(unit, str(number)), Plug(BOARD, node)})
                               for unit in units)
        ports[node] = Plug(STORAGE, f"port{number}")
    return Wiring(supplies, ports)
