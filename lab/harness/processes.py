"""The back end of processes on 127.0.0.1, with their files in one folder. It needs no root."""
import os
import shlex
import shutil
import signal
import socket
import subprocess
import tempfile
import xml.etree.ElementTree as ET
from collections.abc import Callable, Iterable
from contextlib import ExitStack
from pathlib import Path

from harness import descendants
from harness.backend import Backend
from harness.commands import Result
from harness.waiting import Failure, comes_true, wait_until

PAUSE_SECONDS = 0.05
ANSWER_SECONDS = 60
RESTART_STATUS = 75  # with which a supervisor asks systemd to start it again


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


class Processes(Backend):
    """Runs nodes that have their configuration in FOLDER/NODE/systole.xml."""

    def __init__(self, image: Path, folder: Path, names: Iterable[str],
                 mode: str = "compact") -> None:
        super().__init__(names)
        self.image, self.folder, self.mode = image, folder, mode
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.children: set[int] = set()
        descendants.adopt_orphans()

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
        count = descendants.kill_descendants(*words)
        self.reap()
        return count

    def cut_power(self, node: str) -> None:
        self.kill(f"{self.folder}/{node}/")

    def end(self) -> None:
        wait_until(lambda: not self.kill(), self.wait_seconds, "the end of all processes",
                   pause=PAUSE_SECONDS)

    def reap(self) -> None:
        for process in self.processes.values():
            process.poll()
        descendants.reap_orphans(self.children)

    def supervise(self) -> None:
        """Does the work of an init system. Each wait calls it."""
        self.reap()
        for node, process in list(self.processes.items()):
            if process.returncode == RESTART_STATUS:
                self.start(node)

    def wait(self, what: str, limit: float, done: Callable[[], bool]) -> None:
        def supervised() -> bool:
            self.supervise()
            return done()

        if not comes_true(supervised, limit, PAUSE_SECONDS):
            raise Failure(f"not within {limit:g} s: {what}")

    def run(self, command: str, node: str, limit: float = ANSWER_SECONDS) -> tuple[int, str]:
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

    def exec(self, node: str, *command: str, timeout: float = ANSWER_SECONDS) -> Result:
        return Result(command, *self.run(shlex.join(command), node, timeout))

    def is_on(self, node: str) -> bool:
        return node in self.processes and not self.has_ended(node)

    def switch(self, verb: str, node: str) -> None:
        """Processes have no cable."""
        {"on": self.start, "off": self.cut_power}[verb](node)

    def keep_logs(self, folder: Path) -> None:
        for node in self.processes:
            (folder / node).mkdir(parents=True)
            for file in [self.folder / node / "console", *self.folder.glob(f"{node}/log/*.log")]:
                shutil.copy(file, folder / node)

    def down(self) -> None:
        self.end()
