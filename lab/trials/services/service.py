"""What a trial needs to know of a service."""
import socket
from abc import ABC, abstractmethod
from contextlib import ExitStack

from harness.cluster import Cluster
from harness.commands import run
from harness.namespaces import ADDRESS, Namespaces

# A folder that each node has for itself and that outlasts a reboot.
DATA = "/var/lib/pacemaker/services"


def request(port: int, *command: str, host: str = ADDRESS, seconds: float = 2) -> str | None:
    """The output of a client program, or None if the service did not answer."""
    try:
        # Client programs wait whole seconds for a connection, which would blur the outage.
        socket.create_connection((host, port), timeout=0.1).close()
    except OSError:
        return None
    result = run(*command, timeout=seconds)
    return result.stdout if result.returncode == 0 else None


def numbers(text: str) -> set[int]:
    return {int(word) for word in text.split()}


class Service(ABC):
    title: str
    packages: tuple[str, ...] = ()
    switches = ""  # a promotable clone whose primary is moved in order before the loss

    def __init__(self, cluster: Cluster[Namespaces]) -> None:
        self.cluster = cluster

    def create(self, cleanup: ExitStack) -> None:
        """Makes the service's data."""

    def repair(self, node: str) -> None:
        """Does what an administrator has to do before a fenced node may return."""

    def boot(self, node: str) -> None:
        """Makes what a node loses with its power: units, devices and folders in /run."""

    @abstractmethod
    def resources(self) -> str: ...

    def constraints(self) -> str:
        return ""

    def redundant(self) -> bool:
        """Whether the service is ready to lose its node."""
        return True

    @abstractmethod
    def serves(self, node: str) -> bool:
        """Whether the node is the one that clients use. It is found out without the cluster."""

    @abstractmethod
    def write(self, number: int) -> bool:
        """Sends a request and returns whether it was acknowledged."""

    def lost(self, acknowledged: set[int]) -> set[int]:
        """The writes that the service does not have; none if it stores nothing."""
        return set()

    def servers(self) -> list[str]:
        return [node for node in self.cluster.up() if self.serves(node)]
