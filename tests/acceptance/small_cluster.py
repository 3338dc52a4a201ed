"""A cluster of processes on 127.0.0.1, with all its files in one scratch folder."""
import json
import os
import secrets
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import xml.etree.ElementTree as ET
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any

import processes

AGENTS = Path(__file__).resolve().parent / "agents"
# An agent behaves according to the name under which it is called.
OTHER_NAMES = {"fence/fence_stdin": "fence/fence_power", "fence/fence_switch": "fence/fence_power",
               "ocf/resource.d/test/plain": "ocf/resource.d/test/spy"}
PAUSE_SECONDS = 0.05
COMMAND_SECONDS = 60
SILENCE_SECONDS = 2.0  # without a call of an agent; then the cluster is at rest
RESTART_STATUS = 75  # with which a supervisor asks systemd to start it again

Log = list[tuple[float, str]]


class Difference(Exception):
    """The cluster did not do what the case expects."""


def free_ports(count: int) -> list[int]:
    with ExitStack() as sockets:
        servers = [sockets.enter_context(socket.create_server(("127.0.0.1", 0)))
                   for _ in range(count)]
        ports = [server.getsockname()[1] for server in servers]
    return ports


def tool_environment(tools: Path, home: Path) -> dict[str, str]:
    """An environment that has the commands of `tools`, and none of another cluster manager."""
    kept = {name: os.environ[name] for name in ("JAVA_HOME", "SYSTOLE_ARCHIVE")
            if name in os.environ}
    return kept | {"PATH": f"{tools}:/usr/bin:/bin", "LC_ALL": "C.UTF-8", "HOME": str(home)}


class Nodes:
    """Runs nodes that have their configuration in FOLDER/NODE/systole.xml."""

    def __init__(self, image: Path, folder: Path, mode: str = "compact") -> None:
        self.image, self.folder, self.mode = image, folder, mode
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.children: set[int] = set()
        processes.adopt_orphans()

    def environment(self, node: str) -> dict[str, str]:
        return (tool_environment(self.image / "bin", self.folder)
                | {"SYSTOLE_CONFIG": str(self.folder / node / "systole.xml")})

    def mode_of(self, node: str) -> str:
        return self.mode

    def start(self, node: str) -> None:
        home = self.folder / node
        with open(home / "console", "ab") as console:
            self.processes[node] = subprocess.Popen(
                [self.image / "bin/systoled", self.mode_of(node),
                 "--config", home / "systole.xml"],
                cwd=home, env=self.environment(node), stdin=subprocess.DEVNULL, stdout=console,
                stderr=console, start_new_session=True)
        self.children.add(self.processes[node].pid)

    def has_ended(self, node: str) -> bool:
        return self.processes[node].poll() is not None

    def kill(self, *words: str) -> int:
        count = processes.kill_descendants(*words)
        self.reap()
        return count

    def end(self) -> None:
        while self.kill():
            time.sleep(PAUSE_SECONDS)

    def reap(self) -> None:
        for process in self.processes.values():
            process.poll()
        processes.reap_orphans(self.children)

    def supervise(self) -> None:
        """Does the work of an init system. Each wait calls it."""
        self.reap()
        for node, process in list(self.processes.items()):
            if process.returncode == RESTART_STATUS:
                self.start(node)

    def wait(self, what: str, limit: float, done: Callable[[], bool]) -> None:
        end = time.monotonic() + limit
        self.supervise()
        while not done():
            if time.monotonic() > end:
                raise Difference(f"not within {limit:g} s: {what}")
            time.sleep(PAUSE_SECONDS)
            self.supervise()

    def run(self, command: str, node: str, limit: float = COMMAND_SECONDS) -> tuple[int, str]:
        with tempfile.TemporaryFile() as output:
            process = subprocess.Popen(
                ["sh", "-c", command.replace("@DIR@", str(self.folder))], cwd=self.folder,
                env=self.environment(node), stdin=subprocess.DEVNULL, stdout=output,
                stderr=subprocess.STDOUT, start_new_session=True)
            self.children.add(process.pid)
            try:
                self.wait(f"end of '{command}'", limit, lambda: process.poll() is not None)
            finally:
                if process.poll() is None:
                    os.killpg(process.pid, signal.SIGKILL)
                    process.wait()
            output.seek(0)
            return process.returncode, output.read().decode(errors="replace").strip()

    def joined(self, nodes: list[str]) -> bool:
        """Whether the CIB of each of the nodes has all of them as members."""
        for node in nodes:
            status, text = self.run("cibadmin -Q -o status 2>/dev/null", node)
            if status or not text.endswith(">"):
                return False
            members = ET.fromstring(text).findall(".//node_state[@join='member']")
            if not set(nodes) <= {state.get("uname") for state in members}:
                return False
        return True


class Cluster(Nodes):
    """The nodes of one case, their power supplies, and the log that all agents write."""

    def __init__(self, image: Path, folder: Path, case: dict[str, Any]) -> None:
        if case.get("own-image"):
            image = Path(shutil.copytree(image, folder / "image", symlinks=True))
        super().__init__(image, folder, case.get("processes", "compact"))
        self.nodes: list[str] = case.get("nodes", ["n1"])
        self.all_nodes: list[str] = self.nodes + case.get("absent", [])
        self.remotes: list[str] = [case["remote"]] if "remote" in case else []
        self.spare_port, *ports = free_ports(1 + len(self.nodes))
        for name in ("off", "dark", "tell", "agents"):
            (folder / name).mkdir()
        (folder / "log").touch()
        shutil.copy(AGENTS / "alert", folder / "agents")
        wiring = {node: [f"power {node}"] for node in self.all_nodes + self.remotes}
        (folder / "wiring").write_text(json.dumps(wiring | case.get("wiring", {})))
        (folder / "key").write_text(secrets.token_hex(32))
        (folder / "key").chmod(0o600)
        members = "".join(
            f'<member node="{node}" id="{number}" address="127.0.0.1" port="{port}"/>'
            for number, (node, port) in enumerate(zip(self.nodes, ports), 1))
        votes = len(self.nodes)
        for node in self.nodes:
            self.configure(node, f'<engine type="jgroups" expected-votes="{votes}"'
                                 f' two-node="{str(votes == 2).lower()}" key-file="{folder}/key">'
                                 f'{members}</engine>')
        for node in self.remotes:
            self.configure(
                node, f'<engine type="remote" address="127.0.0.1" port="{self.spare_port}"/>')

    def mode_of(self, node: str) -> str:
        return "remote" if node in self.remotes else self.mode

    def configure(self, node: str, engine: str) -> None:
        home = self.folder / node
        key = f'<remote-nodes key-file="{self.folder}/key"/>' if self.remotes else ""
        shutil.copytree(AGENTS, home / "agents", copy_function=shutil.copy)
        for name, original in OTHER_NAMES.items():
            shutil.copy(AGENTS / original, home / "agents" / name)
        (home / "active").mkdir()
        (home / "systole.xml").write_text(
            f'<systole cluster="{self.folder.name}" node="{node}" state="state" run="run"'
            f' log="log">{engine}<agents ocf="{home}/agents/ocf" fence="{home}/agents/fence"/>'
            f'{key}</systole>', "utf-8")
        (home / "environment").write_text(
            "".join(f"{name}={value}\n" for name, value in self.environment(node).items()), "utf-8")

    def cut_power(self, node: str) -> None:
        """A node without power has no processes, and runs no resources."""
        self.kill(f"{self.folder}/{node}/")
        for state in (self.folder / node / "active").glob("*"):
            state.unlink(missing_ok=True)

    def supervise(self) -> None:
        for dark in (self.folder / "dark").iterdir():
            self.cut_power(dark.name)
            dark.unlink()
        super().supervise()

    def tell(self, resource: str, lines: list[str]) -> None:
        """An agent that waits never sees half a file."""
        fresh = self.folder / "tell/.new"
        fresh.write_text("\n".join(lines), encoding="utf-8")
        fresh.replace(self.folder / "tell" / resource)

    def note(self, text: str) -> None:
        with open(self.folder / "log", "a", encoding="utf-8") as log:
            log.write(f"{time.time():.3f} == {text}\n")

    def log(self) -> Log:
        lines = (self.folder / "log").read_text(encoding="utf-8", errors="replace").splitlines()
        parts = (line.partition(" ") for line in lines)
        return [(float(moment), text) for moment, _, text in parts if text]

    def is_silent(self, seconds: float = SILENCE_SECONDS) -> bool:
        calls = [moment for moment, text in self.log() if " monitor " not in text]
        return time.time() - max(calls, default=0.0) > seconds

    def rest(self, node: str, limit: float) -> None:
        """Waits until the cluster has nothing to do, and no agent was called for a while."""
        end = time.monotonic() + limit
        with suppress(Difference):  # some cases never come to rest; the log decides
            self.run(f"crm_resource --wait -t {int(limit)}", node, limit + 10)
            self.wait("silence", max(0.0, end - time.monotonic()), self.is_silent)
