"""The nodes as an observer outside of the cluster reaches them."""
import subprocess
import xml.etree.ElementTree as ET
from pathlib import Path

import ask  # the example client of docs/clients

from campaign.lab import LAB, lab


def state_file(node: str, resource: str) -> Path:
    """The file that exists while the agent Witness runs a resource."""
    return Path(LAB, "nodes", node, "state", f"{resource}.state")


class Nodes:
    def __init__(self, count: int) -> None:
        self.names = [f"node{i + 1}" for i in range(count)]
        self.refusal = "none"  # the last request that a daemon refused, and why

    def pid(self, node: str) -> int | None:
        """The node's first process, or None if the node is off."""
        try:
            with open(f"{LAB}/nodes/{node}/pid") as file:
                pid = int(file.read())
            with open(f"/proc/{pid}/root/proc/1/comm") as file:
                return pid if file.read().strip() in ("tini", "systemd") else None
        except (OSError, ValueError):
            return None

    def exec(self, node: str, *command: str,
             timeout: float = 60) -> subprocess.CompletedProcess[str]:
        return lab("exec", node, *command, timeout=timeout)

    def up(self) -> list[str]:
        return [node for node in self.names if self.pid(node)]

    def places(self, resource: str) -> list[str]:
        return [node for node in self.up() if state_file(node, resource).exists()]

    def has_manager(self, node: str) -> bool:
        """Whether the node runs Systole, or is about to start it."""
        script = "[ ! -e /run/systole/keeper.pid ] || kill -0 $(cat /run/systole/keeper.pid)"
        return self.exec(node, "sh", "-c", script).returncode == 0

    def ask(self, node: str, role: str, body: str, timeout: float = 10) -> ET.Element | None:
        """What a daemon of a node answers, or None if it refuses or cannot be reached.

        The daemon's socket is opened through the root folder of the node's first process.
        """
        pid = self.pid(node)
        if pid is None:
            return None
        daemon = None
        try:
            daemon = ask.Daemon(f"/proc/{pid}/root/run/systole/{role}.sock", timeout)
            return daemon.ask(body)
        except ask.Refused as refusal:
            self.refusal = f"{node} {role}: {refusal}"
            return None
        except (OSError, ET.ParseError):
            return None
        finally:
            if daemon:
                daemon.socket.close()

    def dc(self) -> str | None:
        """The designated controller, as the first node that knows one reports it."""
        for node in self.up():
            state = self.ask(node, "controller", "<controller-state/>")
            if state is not None and state.get("dc"):
                return state.get("dc")
        return None

    def status(self) -> ET.Element | None:
        """The CIB's status section of the first node that answers."""
        for node in self.up():
            answer = self.ask(node, "cib", "<query section='status'/>")
            if answer is not None:
                return answer
        return None
