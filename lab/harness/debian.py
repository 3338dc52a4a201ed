"""The back end for lab/nodes/debian-node: clean Debian systems in namespaces of this machine."""
import ctypes
import shutil
import socketserver
import subprocess
import threading
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from harness.commands import TOP, call, say
from harness.machines import BOOT_SECONDS, Machine, Rack, network_of
from harness.waiting import wait_until

NODE_TOOL = str(TOP / "lab/nodes/debian-node")
CLONE_NEWNS = 0x20000
# The verbs of ipmitool's `chassis power`, each with its steps and its answer.
IPMI = {"off": (["off"], "Down/Off"), "on": (["on"], "Up/On"), "reset": (["off", "on"], "Reset")}


def enter_own_mounts() -> str:
    """Lets the later mounts of this process end with it. Returns why there can be no nodes."""
    check = subprocess.run([NODE_TOOL, "check"], stdout=subprocess.PIPE, text=True, check=False)
    if check.returncode != 0:
        return f"no Debian nodes: {check.stdout.strip()}"
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNS):
        raise OSError(ctypes.get_errno(), "unshare")
    call("mount", "--make-rprivate", "/")
    return ""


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


class Node(Machine):
    """Its disk is a folder of this machine. At each boot it gets a new cable."""

    def __init__(self, name: str, address: str, tree: Path, network: str) -> None:
        super().__init__(name, address, network)
        self.tree = tree
        self.switch_seconds = 0.0  # from its power switch's answer to `off` until the effect
        self.crashed = False  # it runs nothing, and its switch still reports power

    def install(self, debian: Path, files: Sequence[Path]) -> None:
        """Makes a disk that begins as a copy of a tree, with files in root's home."""
        overlay(debian, self.tree)
        shutil.copy(TOP / "lab/agents/ipmitool", self.tree / "usr/bin/ipmitool")
        for file in files:
            shutil.copy(file, self.tree / "root")
        (self.tree / "etc/hostname").write_text(f"{self.name}\n", encoding="utf-8")
        # Debian's installer gives the machine's own name a loopback address.
        (self.tree / "etc/hosts").write_text(f"127.0.0.1 localhost\n127.0.1.1 {self.name}\n",
                                             encoding="utf-8")

    def begin(self) -> None:
        boot = [NODE_TOOL, "boot", str(self.tree), self.name, f"{self.address}/24", self.network]
        self.process = subprocess.Popen(boot, stdin=subprocess.DEVNULL)
        file = Path(f"{self.tree}.pid")
        wait_until(lambda: file.exists() and file.stat().st_size, BOOT_SECONDS,
                   f"{self.name} to come on", pause=0.02)

    def end(self) -> None:
        call(NODE_TOOL, "off", str(self.tree))

    def entering(self, *command: str) -> list[str]:
        return [NODE_TOOL, "exec", str(self.tree), *command]

    def has_address(self, address: str) -> bool:
        """Reads the kernel's table, so it works without a cable."""
        try:
            first = int(Path(f"{self.tree}.pid").read_text())
            return f"-- {address}\n" in Path(f"/proc/{first}/net/fib_trie").read_text()
        except (OSError, ValueError):  # it is off, or just coming on
            return False

    def keep_logs(self, folder: Path) -> None:
        shutil.copytree(self.tree / "var/log", folder, ignore_dangling_symlinks=True)
        shutil.copy(f"{self.tree}.console", folder / "console.log")

    def power_cycle(self, command: str) -> None:
        """Runs a command that shuts the machine down, and switches it on again."""
        self.run(f"systemd-run --quiet --on-active=1 --timer-property=AccuracySec=1ms {command}")
        wait_until(lambda: not self.is_on(), BOOT_SECONDS,
                   f"{self.name} to be off after `{command}`", pause=0.2)
        self.power("on")
        self.await_boot()

    def crash(self) -> None:
        """Ends the machine as a panic of its kernel would."""
        self.power("off")
        self.crashed = True

    def power(self, verb: str) -> None:
        self.crashed = False
        super().power(verb)

    def ipmi(self, verb: str) -> str:
        """Does what ipmitool's `chassis power VERB` asks for, and answers as ipmitool does."""
        if verb == "status":
            return f"Chassis Power is {'on' if self.crashed or self.is_on() else 'off'}"
        if verb not in IPMI:
            return f"Invalid chassis power command: {verb}"
        steps, answer = IPMI[verb]
        if verb == "off" and self.switch_seconds:
            threading.Timer(self.switch_seconds, self.power, steps).start()
        else:
            for step in steps:
                self.power(step)
        return f"Chassis Power Control: {answer}"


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
        answer = node.ipmi(arguments[-1]) if node else "Error: Unable to establish a session"
        try:
            self.wfile.write(f"{answer}\n".encode())
        except BrokenPipeError:
            say(f"the caller of the power switch is gone before its answer: {answer}")


class Machines(Rack[Node]):
    def __init__(self, table: Sequence[tuple[str, str, str]], work: Path) -> None:
        """A row of the table is a node's name, its address, and that of its power switch."""
        super().__init__([Node(name, address, work / name, network_of(work))
                          for name, address, _ in table], work)
        self.switches: dict[Node, PowerSwitch] = {}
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

    def down(self) -> None:
        for switch in self.switches.values():
            switch.shutdown()
            switch.server_close()
        super().down()
        for node in self.switches:
            call("umount", "--lazy", str(node.tree))
