"""What faults are made of: signals, power, cables, limits and changes of the CIB."""
import os
import random
import resource
import time
from collections.abc import Callable
from pathlib import Path

from campaign.lab import WITNESS, Failure, lab, run, wait_until
from campaign.nodes import Nodes
from campaign.switchboard import Switchboard, Trouble

# Ends a fault. It may be called when the node is off.
Undo = Callable[[], None]


def nothing() -> None:
    """The end of a fault that the cluster has to repair by itself."""


def is_daemon(pid: str, space: str) -> bool:
    """Whether a process is a daemon of Systole in this namespace of process ids."""
    try:
        if os.readlink(f"/proc/{pid}/ns/pid") != space:
            return False
        with open(f"/proc/{pid}/cmdline", "rb") as command:
            return b"Systoled" in command.read()
    except OSError:
        return False  # it has ended, or it belongs to another container


class Actions:
    def __init__(self, nodes: Nodes, switchboard: Switchboard, bound: float) -> None:
        self.nodes = nodes
        self.switchboard = switchboard
        self.bound = bound  # seconds within which the cluster has to accept a change
        self.begun = time.time()  # of the present fault or pair
        self.marks: list[tuple[float, str]] = []
        self.lost: dict[str, int | None] = {}  # nodes without power, and their first process then

    def mark(self, text: str) -> None:
        self.marks.append((time.time(), text))
        print(f"    {text}", flush=True)

    def shell(self, node: str, script: str) -> None:
        """Runs a script on a node. A node that is off, or a process that has ended, is no error."""
        if self.nodes.pid(node):
            self.nodes.exec(node, "sh", "-c", script)

    def anywhere(self, *command: str) -> None:
        """Runs an administrator's command on one node after another until it succeeds."""
        any(self.nodes.exec(node, *command).returncode == 0 for node in self.nodes.up())

    def signal(self, node: str, role: str, name: str, seconds: float = 0) -> Undo:
        self.mark(f"{name} {role} on {node}" + (f" for {seconds:.1f} s" if seconds else ""))
        names = role + {"executor": "", "supervisor": "|node"}.get(role, "|core")
        find = ("for p in /proc/[0-9]*; do tr '\\0' ' ' <$p/cmdline 2>/dev/null |"
                f" grep -Eq 'Systoled ({names}) ' && echo ${{p#/proc/}}; done")
        self.shell(node, f"kill -{name} $({find})")
        time.sleep(seconds)
        return (lambda: self.shell(node, f"kill -CONT $({find})")) if name == "STOP" else nothing

    def power(self, node: str) -> Undo:
        self.mark(f"{node} loses its power")
        self.lost[node] = self.nodes.pid(node)
        lab("kill", node)
        with open(f"{WITNESS}/kills", "a") as log:
            log.write(f"{time.time():.6f} {node}\n")
        # The other fault of a pair may have had it fenced. Nobody fences a node that is not back.
        fenced = any(loss.node == node and loss.begin > self.begun
                     for loss in self.switchboard.equipment.all_losses())
        return (lambda: self.switch_on(node)) if fenced else nothing

    def switch_on(self, node: str) -> None:
        def on() -> bool:
            # The switch reports a node that is still dying as one that is on.
            self.switchboard.equipment.mend(node)
            return self.nodes.pid(node) not in (None, self.lost.get(node))

        wait_until(on, self.bound, f"{node} to be switched on")

    def reboot(self, node: str) -> None:
        """An administrator presses the button of the machine."""
        self.mark(f"{node} is rebooted by hand")
        self.lost[node] = self.nodes.pid(node)
        lab("reboot", node)

    def restore_quorum(self) -> None:
        """Switches on all nodes by hand if those that run are too few to fence the others."""
        if not self.all_rebooted() and 2 * len(self.lost) >= len(self.nodes.names) > 2:
            for node in list(self.lost):
                self.mark(f"{node} is switched on by hand")
                self.switch_on(node)

    def all_rebooted(self) -> bool:
        """Whether each node that lost its power runs again, after fencing or by hand."""
        self.lost = {node: pid for node, pid in self.lost.items()
                     if self.nodes.pid(node) in (None, pid)}
        return not self.lost

    def cut(self, node: str, draw: random.Random) -> Undo:
        self.mark(f"cut {node}")
        lab("cut", node)
        time.sleep(draw.uniform(0.5, 8))
        return lambda: self.heal([node])

    def cut_until_fenced(self, node: str) -> None:
        """Cuts the cables of a node until the others have taken its storage from it."""
        self.mark(f"cut {node} until it is fenced")
        lab("cut", node)
        equipment = self.switchboard.equipment
        wait_until(lambda: not equipment.has_storage(node), self.bound,
                   f"{node} to lose its storage")

    def wait_until_stopped(self, node: str) -> None:
        """Waits until a node that was fenced and yet runs has stopped its cluster."""
        def stopped() -> bool:
            return self.nodes.exec(node, "sh", "-c", "kill -0 $(cat /run/systole/keeper.pid)"
                                   ).returncode != 0

        wait_until(stopped, self.bound, f"{node}, which was fenced, to stop its cluster")

    def trouble(self, trouble: Trouble) -> None:
        """Equipment misbehaves until the cluster has recovered."""
        self.mark(f"{', '.join(trouble.devices)}: {trouble.kind} for {', '.join(trouble.orders)}")
        self.switchboard.set_trouble(trouble)

    def heal(self, nodes: list[str]) -> None:
        for node in nodes:
            lab("heal", node)

    def shape(self, node: str, verb: str, *kind: str) -> None:
        """Adds or deletes a queueing discipline for what a node sends."""
        run("ip", "netns", "exec", f"lab-{node}", "tc", "qdisc", verb, "dev", "eth0", "root", *kind)

    def link(self, node: str, link: int, state: str) -> None:
        port = f"n{node.removeprefix('node')}l{link}"
        run("ip", "-n", "lab-sw", "link", "set", port, state)

    def set_clock(self, node: str, step: int) -> None:
        self.shell(node, f"echo {step:+d} >/run/systole/clock")

    def limit_files(self, node: str, size: int) -> None:
        """Limits the file size of all daemons on the node. Processes that they start inherit it."""
        pid = self.nodes.pid(node)
        if pid is None:
            return
        try:
            space = os.readlink(f"/proc/{pid}/ns/pid")
        except OSError:
            return  # the node has just lost its power
        for entry in filter(str.isdigit, os.listdir("/proc")):
            if is_daemon(entry, space):
                try:
                    resource.prlimit(int(entry), resource.RLIMIT_FSIZE,
                                     (size, resource.RLIM_INFINITY))
                except ProcessLookupError:
                    continue  # the daemon has ended

    def monitor(self, trouble: str, witnessed: str, seconds: float) -> Undo:
        """The resource's monitor fails or hangs for some seconds on every node."""
        path = f"{WITNESS}/{trouble}-monitor-{witnessed}"
        self.mark(f"the monitor of {witnessed} {trouble}s")
        with open(path, "w"):
            pass
        time.sleep(seconds)

        def undo() -> None:
            Path(path).unlink(missing_ok=True)  # two faults may be the same
            self.anywhere("systole", "resource", "cleanup", witnessed)

        return undo

    def change(self, edits: str) -> None:
        """Changes the CIB by whichever node accepts the change."""
        def made() -> bool:
            answers = (self.nodes.ask(node, "cib", f"<change>{edits}</change>", timeout=30)
                       for node in self.nodes.up())
            return any(answer is not None and answer.tag == "changed" for answer in answers)

        try:
            wait_until(made, self.bound, f"the CIB to take {edits}")
        except Failure as failure:
            raise Failure(f"{failure}; the last refusal: {self.nodes.refusal}") from None
