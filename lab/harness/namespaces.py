"""The back end for lab/nodes/cluster.sh: each node is a set of namespaces of this machine."""
import os
import shutil
import xml.etree.ElementTree as ET
from pathlib import Path
from typing import NamedTuple

import ask  # the example client of docs/clients

from harness.backend import Backend, numbered
from harness.commands import Result, must, run

LAB = "/tmp/lab"
WITNESS = f"{LAB}/witness"
POWER_LOG = f"{LAB}/run/power.log"
POWER_SOCKET = f"{LAB}/run/power.sock"
ADDRESS = "10.77.0.100"  # for a service
QUESTIONS = {"controller": "<controller-state/>", "cib": "<state/>", "fencer": "<fence-history/>"}


class Switching(NamedTuple):
    time: float
    request: str
    node: str
    seconds: float
    answer: str


def lab(*verb: str, timeout: float = 60) -> Result:
    return run(f"{LAB}/cluster.sh", *verb, timeout=timeout)


def power_log(since: float = 0) -> list[Switching]:
    rows = (line.split("\t") for line in Path(POWER_LOG).read_text().splitlines())
    return [Switching(float(at), request, node, float(millis) / 1e3, answer)
            for at, request, node, millis, answer in rows if float(at) >= since]


def state_file(node: str, resource: str) -> Path:
    """The file that exists while the agent Witness runs a resource."""
    return Path(LAB, "nodes", node, "state", f"{resource}.state")


class Namespaces(Backend):
    """The nodes that `start` makes, or those that lab_up of lab/lib.sh has made."""

    def __init__(self, count: int = 0) -> None:
        super().__init__(numbered(count))
        self.is_ours = False
        self.refusal = "none"  # the last request that a daemon refused, and why

    def start(self, count: int, **settings: object) -> None:
        """The settings are the variables of lab/README.md, such as `token` for LAB_TOKEN."""
        self.names, self.is_ours = numbered(count), True
        must("env", *(f"LAB_{name.upper()}={value}" for name, value in settings.items()),
             f"{os.environ['LAB_FOLDER']}/cluster.sh", "up", str(count))

    def down(self) -> None:
        if self.is_ours:
            self.is_ours = False
            lab("down")

    def exec(self, node: str, *command: str, timeout: float = 60) -> Result:
        return lab("exec", node, *command, timeout=timeout)

    def is_on(self, node: str) -> bool:
        return self.pid(node) is not None

    def switch(self, verb: str, node: str) -> None:
        must(f"{LAB}/cluster.sh", verb, node)

    def keep_logs(self, folder: Path) -> None:
        """Also keeps the records of agents and equipment, and the CIB and state of each node."""
        folder.mkdir(parents=True, exist_ok=True)
        for file in [*Path(WITNESS).glob("*"), Path(POWER_LOG)]:
            if file.is_file():
                shutil.copy(file, folder)
        for logs in Path(LAB).glob("nodes/*/var/log"):
            shutil.copytree(logs, folder / logs.parents[1].name)
        for node in self.up():
            for name, command in (("cib.xml", "cibadmin -Q"), ("status", "crm_mon -1rfA")):
                output = self.exec(node, *command.split(), timeout=20).stdout
                (folder / node / name).write_text(output)
            for role, question in QUESTIONS.items():
                answer = self.ask(node, role, question)
                text = "no answer" if answer is None else ET.tostring(answer, encoding="unicode")
                with open(folder / "states", "a") as page:
                    page.write(f"{node} {role}: {text}\n")

    def pid(self, node: str) -> int | None:
        """The node's first process, or None if the node is off."""
        try:
            with open(f"{LAB}/nodes/{node}/pid") as file:
                pid = int(file.read())
            with open(f"/proc/{pid}/root/proc/1/comm") as file:
                return pid if file.read().strip() in ("tini", "systemd") else None
        except (OSError, ValueError):
            return None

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

    def path(self, node: str, path: str) -> str:
        """Where the observer finds a file of a node."""
        return f"/proc/{self.pid(node)}/root{path}"

    def kernel_table(self, node: str, name: str) -> str:
        """A table of /proc as the node sees it; empty if the node is off."""
        try:
            with open(f"/proc/{self.pid(node)}/{name}") as table:
                return table.read()
        except OSError:
            return ""

    def listens(self, node: str, port: int) -> bool:
        return (f":{port:04X} {'0' * 8}:0000 0A" in self.kernel_table(node, "net/tcp")
                or f":{port:04X} {'0' * 32}:0000 0A" in self.kernel_table(node, "net/tcp6"))
