"""A cluster with the service `db`, its equipment, and an observer of where the service runs."""
import os
import select
import subprocess
import threading
import time
from collections.abc import Callable, Sequence
from pathlib import Path

from campaign.lab import LAB, Failure, lab, run
from services.cluster import Cluster, must

STACK = Path(LAB, "stack")
DISK = STACK / "disk"
WATCHDOG_SECONDS = 15
DB = ("<primitive id='db' class='ocf' provider='lab' type='Held'><operations>"
      "<op id='db-monitor' name='monitor' interval='5s' timeout='30s'/></operations></primitive>")


def comes_true(condition: Callable[[], object], seconds: float) -> bool:
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(0.5)
    return True


class Site(Cluster):
    def __init__(self) -> None:
        super().__init__(0)
        self.begun = time.monotonic()
        self.seconds_twice = 0.0
        self.device = ""  # of the one node with a disk of its own
        self.over = threading.Event()
        self.settings = (STACK / "stack.env").read_text()

    def note(self, text: str) -> None:
        print(f"{time.monotonic() - self.begun:6.1f} s  {text}", flush=True)

    def do(self, node: str, command: str) -> None:
        self.note(f"{node}# {command}")
        self.script(node, command)

    def switch(self, verb: str, node: str) -> None:
        self.note(f"{verb} {node}")
        must(f"{LAB}/cluster.sh", verb, node)

    def holders(self) -> list[str]:
        return [node for node in self.up() if Path(LAB, "nodes", node, "state/db").exists()]

    def add_watchdogs(self, nodes: Sequence[str]) -> None:
        """A pipe stands in for the watchdog of each node. Has to be called before `start`."""
        (STACK / "stack.env").write_text(
            f"{self.settings}SYSTOLE_ELEMENTS=\"<supervision watchdog='{STACK}/$(hostname)"
            f".watchdog' watchdog-timeout='{WATCHDOG_SECONDS}s'/>\"\n")
        for node in nodes:
            os.mkfifo(STACK / f"{node}.watchdog")
            threading.Thread(target=self.watchdog, args=[node], daemon=True).start()

    def watchdog(self, node: str) -> None:
        """Unlike the campaign's watchdog, this one leaves the node off."""
        pipe, armed = os.open(STACK / f"{node}.watchdog", os.O_RDWR), False
        while not self.over.is_set():
            if select.select([pipe], [], [], WATCHDOG_SECONDS)[0]:
                armed = not os.read(pipe, 4096).endswith(b"V")
            elif armed and not self.over.is_set():
                armed = False
                self.note(f"the watchdog of {node} was not fed for {WATCHDOG_SECONDS} s")
                lab("off", node)
        os.close(pipe)

    def add_disk(self, node: str) -> None:
        """Gives a node a file system for its state. Has to be called before `start`."""
        must("truncate", "-s", "64M", f"{DISK}.image")
        must("mkfs.ext4", "-q", "-e", "remount-ro", f"{DISK}.image")
        self.device = must("losetup", "--find", "--show", f"{DISK}.image").strip()
        DISK.mkdir(exist_ok=True)
        must("mount", "-o", "errors=remount-ro", self.device, str(DISK))
        (STACK / f"{node}.loop").write_text(self.device.removeprefix("/dev/loop"))

    def start(self, count: int, db_on: str, resources: str = "", nodes: str = "") -> None:
        """Starts the nodes and the service. `resources` and `nodes` are more XML for the CIB."""
        self.names = [f"node{number}" for number in range(1, count + 1)]
        subprocess.run([f"{os.environ['LAB_FOLDER']}/cluster.sh", "up", str(count)], check=True,
                       stdout=subprocess.DEVNULL,
                       env=os.environ | {"LAB_INIT": "systemd", "LAB_TOKEN": "5000"})
        threading.Thread(target=self.observe, daemon=True).start()
        if not comes_true(self.all_joined, 300):
            raise Failure("the nodes did not join")
        if (STACK / "node1.watchdog").exists():
            self.do("node1", "crm_attribute -n fencing-watchdog-timeout -v 30s")
        else:
            resources += "<primitive id='power' class='stonith' type='fence_lab'/>"
        self.cibadmin("--modify", "--allow-create", "-o", "configuration", "-X",
                      f"<configuration>{nodes}<resources>{resources}{DB}</resources><constraints>"
                      f"<rsc_location id='db-at' rsc='db' node='{db_on}' score='100'/>"
                      "</constraints></configuration>")
        if not comes_true(lambda: self.holders() == [db_on], 120):
            raise Failure("db did not start")
        self.settle()

    def all_joined(self) -> bool:
        status = self.status()
        return status is not None and len(self.names) == sum(
            state.get("join") == "member" for state in status.iter("node_state"))

    def observe(self) -> None:
        before, then = None, time.monotonic()
        while not self.over.wait(0.1):
            seen, now = (self.holders(), self.up()), time.monotonic()
            if len(seen[0]) > 1:
                self.seconds_twice += now - then
            if seen != before:
                self.note(f"db runs on {seen[0]}; {seen[1]} have power")
            before, then = seen, now

    def moves_from(self, lost: str, seconds: float) -> bool:
        """Whether db runs on another node in time. Fails if it has run on two."""
        moved = comes_true(lambda: set(self.holders()) - {lost}, seconds)
        if len(self.holders()) > 1 or self.seconds_twice:
            raise Failure("db ran on two nodes")
        return moved

    def expect_move(self, lost: str, seconds: float) -> None:
        if not self.moves_from(lost, seconds):
            raise Failure(f"db did not leave {lost} within {seconds} s")

    def expect_restart(self, node: str, seconds: float) -> None:
        """Lets db crash on its node."""
        self.do(node, "rm /run/lab-state/db")
        if not comes_true(self.holders, seconds):
            raise Failure(f"db was not recovered within {seconds} s")

    def down(self) -> None:
        self.over.set()
        if self.device:
            run("fsfreeze", "--unfreeze", str(DISK))  # fails if the disk is not frozen
        lab("down")
        if self.device:
            must("umount", str(DISK))
            must("losetup", "--detach", self.device)
        for file in [*STACK.glob("*.watchdog"), *STACK.glob("*.loop"), *STACK.glob("*.image")]:
            file.unlink()
        (STACK / "stack.env").write_text(self.settings)
