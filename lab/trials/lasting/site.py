"""A cluster with the service `db`, its equipment, and an observer of where the service runs."""
import os
import threading
from collections.abc import Sequence
from pathlib import Path

from harness.cluster import Cluster
from harness.commands import must, run
from harness.namespaces import LAB, Namespaces, lab
from harness.pipes import watch_pipe
from harness.promises import Observer
from harness.waiting import Failure, comes_true, wait_until

STACK = Path(LAB, "stack")
DISK = STACK / "disk"
WATCHDOG_SECONDS = 15
PAUSE = 0.5
DB = ("<primitive id='db' class='ocf' provider='lab' type='Held'><operations>"
      "<op id='db-monitor' name='monitor' interval='5s' timeout='30s'/></operations></primitive>")


class Site(Cluster[Namespaces]):
    def __init__(self) -> None:
        super().__init__(Namespaces())
        self.device = ""  # of the one node with a disk of its own
        self.seen: tuple[list[str], list[str]] | None = None
        self.observer = Observer(self.runs_twice, 0.1)
        self.settings = (STACK / "stack.env").read_text()

    def do(self, node: str, command: str) -> None:
        self.note(f"{node}# {command}")
        self.script(node, command)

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
        def starved() -> None:
            self.note(f"the watchdog of {node} was not fed for {WATCHDOG_SECONDS} s")
            lab("off", node)

        watch_pipe(STACK / f"{node}.watchdog", WATCHDOG_SECONDS, lambda: None, starved,
                   self.observer.over)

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
        self.backend.start(count, init="systemd", token=5000)
        self.observer.thread.start()
        wait_until(self.all_joined, 300, "the nodes to join", pause=PAUSE)
        if (STACK / "node1.watchdog").exists():
            self.do("node1", "crm_attribute -n fencing-watchdog-timeout -v 30s")
        else:
            resources += "<primitive id='power' class='stonith' type='fence_lab'/>"
        self.cibadmin("--modify", "--allow-create", "-o", "configuration", "-X",
                      f"<configuration>{nodes}<resources>{resources}{DB}</resources><constraints>"
                      f"<rsc_location id='db-at' rsc='db' node='{db_on}' score='100'/>"
                      "</constraints></configuration>")
        wait_until(lambda: self.holders() == [db_on], 120, "the start of db", pause=PAUSE)
        self.settle()

    def all_joined(self) -> bool:
        status = self.backend.status()
        return status is not None and len(self.names) == sum(
            state.get("join") == "member" for state in status.iter("node_state"))

    def runs_twice(self) -> list[str]:
        before, self.seen = self.seen, (self.holders(), self.up())
        if self.seen != before:
            self.note(f"db runs on {self.seen[0]}; {self.seen[1]} have power")
        return ["db"] if len(self.seen[0]) > 1 else []

    def moves_from(self, lost: str, seconds: float) -> bool:
        """Whether db runs on another node in time. Fails if it has run on two."""
        moved = comes_true(lambda: set(self.holders()) - {lost}, seconds, PAUSE)
        if len(self.holders()) > 1:
            raise Failure("once: db runs on two nodes")
        self.observer.check()
        return moved

    def expect_move(self, lost: str, seconds: float) -> None:
        if not self.moves_from(lost, seconds):
            raise Failure(f"db did not leave {lost} within {seconds} s")

    def expect_restart(self, node: str, seconds: float) -> None:
        """Lets db crash on its node."""
        self.do(node, "rm /run/lab-state/db")
        wait_until(self.holders, seconds, "the recovery of db", pause=PAUSE)

    def down(self) -> None:
        self.observer.over.set()
        if self.device:
            run("fsfreeze", "--unfreeze", str(DISK))  # fails if the disk is not frozen
        self.backend.down()
        if self.device:
            must("umount", str(DISK))
            must("losetup", "--detach", self.device)
        for file in [*STACK.glob("*.watchdog"), *STACK.glob("*.loop"), *STACK.glob("*.image")]:
            file.unlink()
        (STACK / "stack.env").write_text(self.settings)
