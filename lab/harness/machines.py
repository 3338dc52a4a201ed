"""The common part of nodes that boot from a disk of their own: power, cables and the network."""
import os
import subprocess
import tempfile
import threading
import time
from abc import ABC, abstractmethod
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Generic, Self, TypeVar

from harness.backend import Backend
from harness.commands import COMMAND_SECONDS, Result, call, output_of, run_session, say
from harness.waiting import wait_until

BOOT_SECONDS = 90
HOST = "192.0.2.1"  # the address of this machine in the nodes' network


def table(count: int = 3) -> list[tuple[str, str, str]]:
    """For each machine its name, its address, and that of its power switch."""
    return [(f"node{n}", f"192.0.2.1{n}", f"192.0.2.2{n}") for n in range(1, count + 1)]


@contextmanager
def memory_disk() -> Iterator[Path]:
    """A folder in memory, since Debian has many small files. It needs mounts of its own."""
    with tempfile.TemporaryDirectory(prefix="machines-") as folder:
        call("mount", "-t", "tmpfs", "-o", "size=6g,mode=755", "tmpfs", folder)
        try:
            yield Path(folder)
        finally:
            call("umount", "--recursive", "--lazy", folder)


class Machine(ABC):
    """A machine that its power switch turns on and off; its disk keeps what it has."""

    boot_seconds: float = BOOT_SECONDS

    def __init__(self, name: str, address: str, network: str) -> None:
        self.name, self.address, self.network = name, address, network
        self.process: subprocess.Popen[bytes] | None = None  # it ends when the machine is off
        self.cut_times: list[float] = []
        self.lock = threading.Lock()

    @abstractmethod
    def begin(self) -> None:
        """Starts `process`, and returns when the machine can be switched off again."""

    @abstractmethod
    def end(self) -> None:
        """Ends all processes of the machine at once."""

    @abstractmethod
    def entering(self, *command: str) -> list[str]:
        """The command of this machine that runs a command on the node."""

    @abstractmethod
    def keep_logs(self, folder: Path) -> None:
        """Copies the logs to a new folder."""

    @property
    def power_cuts(self) -> int:
        return len(self.cut_times)

    def is_on(self) -> bool:
        with self.lock:
            return self.is_running()

    def is_running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def power(self, verb: str) -> None:
        """The verb is `on` or `off`."""
        with self.lock:
            if verb == "on" and not self.is_running():
                self.begin()
            elif verb == "off" and self.process and self.is_running():
                self.end()
                self.cut_times.append(time.time())
                self.process.wait(BOOT_SECONDS)

    def cable(self, state: str) -> None:
        """Sets the cable up or down."""
        call("ip", "-n", self.network, "link", "set", self.name, state)

    def exec(self, *command: str, timeout: float = COMMAND_SECONDS) -> Result:
        return run_session(*self.entering(*command), timeout=timeout)

    def run(self, command: str, seconds: float = COMMAND_SECONDS) -> str:
        return output_of(self.exec("bash", "-ec", command, timeout=seconds),
                         f"{self.name}, `{command[:200]}`")

    def await_boot(self) -> None:
        wait_until(lambda: self.exec("systemctl", "is-active", "ssh.service").returncode == 0,
                   self.boot_seconds, f"the boot of {self.name}", pause=0.2)


AnyMachine = TypeVar("AnyMachine", bound=Machine)


class Rack(Backend, Generic[AnyMachine]):
    """Machines on one bridge, in a network namespace without a way out."""

    shell = "bash"
    command_seconds: float = COMMAND_SECONDS
    wait_seconds: float = 120

    def __init__(self, nodes: Sequence[AnyMachine], work: Path) -> None:
        super().__init__(node.name for node in nodes)
        self.nodes, self.work, self.network = list(nodes), work, network_of(work)

    def __enter__(self) -> Self:
        call("ip", "netns", "add", self.network)
        link = ["ip", "-n", self.network, "link"]
        # Without an address of its own, a bridge takes that of a cable and changes it with them.
        call(*link, "add", "br0", "address", "02:00:00:00:01:00", "type", "bridge",
             "mcast_snooping", "0")
        call(*link, "set", "br0", "up")
        return super().__enter__()

    def connect_host(self) -> None:
        call("ip", "-n", self.network, "address", "replace", f"{HOST}/24", "dev", "br0")

    def node(self, name: str) -> AnyMachine:
        return next(node for node in self.nodes if node.name == name)

    def exec(self, node: str, *command: str, timeout: float = 60) -> Result:
        return self.node(node).exec(*command, timeout=timeout)

    def is_on(self, node: str) -> bool:
        return self.node(node).is_on()

    def switch(self, verb: str, node: str) -> None:
        if verb in ("on", "off"):
            self.node(node).power(verb)
        else:
            self.node(node).cable({"cut": "down", "heal": "up"}[verb])

    def separate(self, *ports: str, apart: bool = True) -> None:
        """These ports of the bridge no longer reach each other, but still all others."""
        for port in ports:
            call("bridge", "-n", self.network, "link", "set", "dev", port, "isolated",
                 "on" if apart else "off")

    def power_cuts(self) -> int:
        return sum(node.power_cuts for node in self.nodes)

    def keep_logs(self, folder: Path) -> None:
        """Also shows the last lines of Corosync's logs and ours."""
        for node in self.nodes:
            if node.process:
                node.keep_logs(folder / node.name)
        for log in sorted([*folder.glob("*/corosync/*.log"), *folder.glob("*/systole/*.log")]):
            lines = log.read_text(encoding="utf-8", errors="replace").splitlines()
            say("\n".join([f"--- {log.relative_to(folder)}", *lines[-8:]]))

    def down(self) -> None:
        for node in self.nodes:
            node.power("off")
        call("ip", "netns", "delete", self.network)


def network_of(work: Path) -> str:
    return f"systole-{os.getpid()}-{work.name}"
