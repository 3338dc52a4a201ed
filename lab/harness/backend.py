"""The interface of each kind of nodes."""
from abc import ABC, abstractmethod
from collections.abc import Iterable
from pathlib import Path
from typing import ClassVar, Self

from harness.commands import LIMIT, Result


class Backend(ABC):
    """Nodes by name. They are switched off at the end of a `with` block."""

    in_use: ClassVar[list["Backend"]] = []  # a trial that fails keeps the logs of these
    shell = "sh"
    fence_agent = "fence_lab"
    command_seconds: float = LIMIT
    wait_seconds: float = LIMIT

    def __init__(self, names: Iterable[str]) -> None:
        self.names = list(names)  # of the nodes that form the cluster

    @abstractmethod
    def exec(self, node: str, *command: str, timeout: float = 60) -> Result:
        """Runs a command on a node. The result's `stdout` includes the standard error."""

    @abstractmethod
    def is_on(self, node: str) -> bool:
        """Whether the node has power."""

    @abstractmethod
    def switch(self, verb: str, node: str) -> None:
        """`on` and `off` switch the power, `cut` and `heal` the cable. Fails without effect."""

    @abstractmethod
    def keep_logs(self, folder: Path) -> None:
        """Copies the logs of each node to FOLDER/NODE."""

    @abstractmethod
    def down(self) -> None:
        """Switches all nodes off, and removes their network."""

    def up(self) -> list[str]:
        return [node for node in self.names if self.is_on(node)]

    def __enter__(self) -> Self:
        Backend.in_use.append(self)
        return self

    def __exit__(self, *_: object) -> None:
        Backend.in_use.remove(self)
        self.down()


def numbered(count: int) -> list[str]:
    return [f"node{number}" for number in range(1, count + 1)]
