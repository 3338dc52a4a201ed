"""Machines for tests: clean Debian nodes on one network, each with a power switch."""

from __future__ import annotations

import os
import shlex
import shutil
import signal
import socketserver
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

TOP = Path(__file__).resolve().parents[3]
NODE_TOOL = str(TOP / "lab/nodes/debian-node")
COMMAND_SECONDS = 300  # for an installation on a busy machine
BOOT_SECONDS = 90


class Failure(Exception):
    """A command failed, or what was waited for did not come."""


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def call(*command: str, seconds: float = COMMAND_SECONDS) -> str:
    """Runs a command of this machine to its end, and returns what it prints."""
    process = subprocess.Popen(
        command, cwd=TOP, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT, text=True, errors="replace", start_new_session=True)
    try:
        output, _ = process.communicate(timeout=seconds)
    except BaseException as e:
        os.killpg(process.pid, signal.SIGTERM)
        output, _ = process.communicate(timeout=BOOT_SECONDS)
        if isinstance(e, subprocess.TimeoutExpired):
            raise Failure(f"no end after {seconds} s, but until then:\n{output}") from e
        raise
    if process.returncode != 0:
        raise Failure(f"{shlex.join(command[:3])} ... ended with {process.returncode}:\n{output}")
    return output


def enter_own_mounts() -> bool:
    """Runs this program anew where its mounts end with it. False if there can be no nodes."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that the nodes are turned off
    check = subprocess.run([NODE_TOOL, "check"], stdout=subprocess.PIPE, text=True, check=False)
    if check.returncode != 0:
        say(f"\nSKIPPED: no Debian nodes: {check.stdout.strip()}\n")
        return False
    if "SYSTOLE_OWN_MOUNTS" not in os.environ:
        os.environ["SYSTOLE_OWN_MOUNTS"] = "yes"
        os.execvp("unshare", ["unshare", "--mount", sys.executable, *sys.orig_argv[1:]])
    return True


@contextmanager
def memory_disk() -> Iterator[Path]:
    """A folder in memory, since Debian has many small files. It needs mounts of its own."""
    with tempfile.TemporaryDirectory(prefix="newcomer-") as folder:
        call("mount", "-t", "tmpfs", "-o", "size=6g,mode=755", "tmpfs", folder)
        try:
            yield Path(folder)
        finally:
            call("umount", "--recursive", "--lazy", folder)


def unpack(archive: Path, tree: Path) -> None:
    tree.mkdir()
    call("tar", "-xf", str(archive), "-C", str(tree))


def overlay(base: Path, tree: Path) -> None:
    """Mounts a tree that begins as a copy of another."""
    changes, work = Path(f"{tree}.changes"), Path(f"{tree}.work")
    for folder in (tree, changes, work):
        folder.mkdir()
    layers = f"lowerdir={base},upperdir={changes},workdir={work}"
    call("mount", "-t", "overlay", "-o", layers, "overlay", str(tree))


class Node:
    """A machine that its power switch turns on and off; its disk keeps what it has."""

    def __init__(self, name: str, address: str, tree: Path, network: str) -> None:
        self.name = name
        self.address = address
        self.tree = tree
        self.network = network
        self.process: subprocess.Popen[bytes] | None = None
        self.cut_times: list[float] = []
        self.lock = threading.Lock()

    @property
    def power_cuts(self) -> int:
        return len(self.cut_times)

    def install(self, debian: Path, files: Sequence[Path]) -> None:
        """Makes a disk that begins as a copy of a tree, with files in root's home."""
        overlay(debian, self.tree)
        shutil.copy(TOP / "lab/agents/ipmitool", self.tree / "usr/bin/ipmitool")
        for file in files:
            shutil.copy(file, self.tree / "root")
        (self.tree / "etc/hostname").write_text(f"{self.name}\n", encoding="utf-8")
        (self.tree / "etc/hosts").write_text("127.0.0.1 localhost\n", encoding="utf-8")

    def power(self, command: str) -> str:
        """Does what ipmitool's `chassis power COMMAND` asks for, and answers as ipmitool does."""
        if command == "reset":
            self.power("off")
            self.power("on")
            return "Chassis Power Control: Reset"
        with self.lock:
            is_on = self.process is not None and self.process.poll() is None
            match command:
                case "status":
                    return f"Chassis Power is {'on' if is_on else 'off'}"
                case "off":
                    if self.process and is_on:
                        call(NODE_TOOL, "off", str(self.tree))
                        self.cut_times.append(time.time())
                        # Until it has ended, the machine would count as on.
                        self.process.wait(BOOT_SECONDS)
                    return "Chassis Power Control: Down/Off"
                case "on":
                    if not is_on:
                        boot = [NODE_TOOL, "boot", str(self.tree), self.name, f"{self.address}/24"]
                        self.process = subprocess.Popen(
                            [*boot, self.network], stdin=subprocess.DEVNULL)
                        self.await_first_process()
                    return "Chassis Power Control: Up/On"
                case _:
                    return f"Invalid chassis power command: {command}"

    def await_first_process(self) -> None:
        """Until then the machine cannot be switched off."""
        file, end = Path(f"{self.tree}.pid"), time.monotonic() + BOOT_SECONDS
        while not (file.exists() and file.stat().st_size):
            if time.monotonic() > end:
                raise Failure(f"{self.name} does not come on")
            time.sleep(0.02)

    def power_cycle(self, command: str) -> None:
        """Runs a command that shuts the machine down, and switches it on again."""
        self.run(f"systemd-run --quiet --on-active=1 --timer-property=AccuracySec=1ms {command}")
        end = time.monotonic() + BOOT_SECONDS
        while self.power("status").endswith("on"):
            if time.monotonic() > end:
                raise Failure(f"{self.name} is still on after `{command}`")
            time.sleep(0.2)
        self.power("on")
        self.await_boot()

    def cable(self, state: str) -> None:
        """Sets the cable up or down. A machine that boots gets a new one."""
        call("ip", "-n", self.network, "link", "set", self.name, state)

    def run(self, command: str, seconds: float = COMMAND_SECONDS) -> str:
        try:
            return call(NODE_TOOL, "exec", str(self.tree), "bash", "-ec", command, seconds=seconds)
        except Failure as failure:
            raise Failure(f"{self.name}, `{command[:200]}`: {failure}") from failure

    def await_boot(self) -> None:
        end = time.monotonic() + BOOT_SECONDS
        while True:
            try:
                self.run("systemctl is-active ssh.service")
                return
            except Failure:
                if time.monotonic() > end:
                    raise
                time.sleep(0.2)

    def keep_logs(self, folder: Path) -> None:
        """Copies the node's logs, and shows the last lines of Corosync's and ours."""
        shutil.copytree(self.tree / "var/log", folder, ignore_dangling_symlinks=True)
        shutil.copy(f"{self.tree}.console", folder / "console.log")
        for log in sorted([*folder.glob("corosync/*.log"), *folder.glob("systole/*.log")]):
            lines = log.read_text(encoding="utf-8", errors="replace").splitlines()
            say("\n".join([f"--- {self.name}, {log.name}", *lines[-8:]]))


class PowerSwitch(socketserver.ThreadingUnixStreamServer):
    """Is asked by ipmitool on one node for the power of any; each has an address at the switch."""

    daemon_threads = True

    def __init__(self, tree: Path, outlets: dict[str, Node]) -> None:
        self.outlets = outlets
        super().__init__(str(tree / "srv/power-switch"), PowerRequest)
        threading.Thread(target=self.serve_forever, daemon=True).start()


class PowerRequest(socketserver.StreamRequestHandler):
    """One command line of ipmitool, and the line that it prints."""

    def handle(self) -> None:
        assert isinstance(self.server, PowerSwitch)
        arguments = self.rfile.readline().decode().split()
        node = self.server.outlets.get(arguments[arguments.index("-H") + 1])
        answer = node.power(arguments[-1]) if node else "Error: Unable to establish a session"
        try:
            self.wfile.write(f"{answer}\n".encode())
        except BrokenPipeError:
            say(f"the caller of the power switch is gone before its answer: {answer}")


class Machines:
    """The nodes by name, from `with` to its end."""

    def __init__(self, table: Sequence[tuple[str, str, str]], work: Path) -> None:
        """A row of the table is a node's name, its address, and that of its power switch."""
        self.work = work
        self.network = f"systole-{os.getpid()}-{work.name}"
        self.switches: dict[Node, PowerSwitch] = {}
        self.nodes = [Node(name, address, work / name, self.network) for name, address, _ in table]
        self.outlets = {row[2]: node for row, node in zip(table, self.nodes, strict=True)}

    def install(self, archive: Path, files: Sequence[Path]) -> None:
        unpack(archive, self.work / "installed")
        self.start(self.work / "installed", files)

    def start(self, debian: Path, files: Sequence[Path], only: Sequence[Node] = ()) -> None:
        for node in only or self.nodes:
            node.install(debian, files)
            self.switches[node] = PowerSwitch(node.tree, self.outlets)
            node.power("on")
        with ThreadPoolExecutor() as pool:
            list(pool.map(Node.await_boot, only or self.nodes))

    def wipe(self, nodes: Sequence[Node], debian: Path, files: Sequence[Path]) -> None:
        """Switches machines off, and boots them from new disks. That counts as no power cut."""
        for node in nodes:
            cuts = list(node.cut_times)
            node.power("off")
            node.cut_times = cuts
        for node in nodes:
            switch = self.switches.pop(node)
            switch.shutdown()
            switch.server_close()
            call("umount", "--lazy", str(node.tree))
            for suffix in ("", ".changes", ".work"):
                shutil.rmtree(f"{node.tree}{suffix}")
        self.start(debian, files, nodes)

    def __enter__(self) -> Machines:
        call("ip", "netns", "add", self.network)
        link = ["ip", "-n", self.network, "link"]
        call(*link, "add", "br0", "type", "bridge", "mcast_snooping", "0")
        call(*link, "set", "br0", "up")
        return self

    def __exit__(self, *_: object) -> None:
        for switch in self.switches.values():
            switch.shutdown()
            switch.server_close()
        for node in self.switches:
            node.power("off")
            call("umount", "--lazy", str(node.tree))
        call("ip", "netns", "delete", self.network)
