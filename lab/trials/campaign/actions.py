"""What faults are made of: signals, power, cables, limits and changes of the CIB.

Each action proves that it took effect, or the campaign fails.
"""
import random
import resource
import signal
import time
from collections.abc import Callable
from pathlib import Path

from campaign.disks import Disk
from campaign.switchboard import Switchboard
from campaign.wiring import BOARD, Plug
from harness import daemons, network
from harness.namespaces import WITNESS, Namespaces, lab, state_file
from harness.waiting import Failure, wait_until

# Ends a fault. It may be called when the node is off.
Undo = Callable[[], None]


def nothing() -> None:
    """The end of a fault that the cluster has to repair by itself."""


class Actions:
    def __init__(self, nodes: Namespaces, switchboard: Switchboard, bound: float) -> None:
        self.nodes = nodes
        self.switchboard = switchboard
        self.bound = bound  # seconds within which the cluster has to accept a change
        self.begun = time.time()  # of the present fault or pair
        self.marks: list[tuple[float, str]] = []
        self.lost: dict[str, int | None] = {}  # nodes without power, and their first process then
        self.disks = {node: Disk(node) for node in nodes.names}
        self.sick: str | None = None  # has a lasting fault; other faults spare it
        self.overtaken = 0  # actions whose node lost its power before their effect was seen

    def mark(self, text: str) -> None:
        self.marks.append((time.time(), text))
        print(f"    {text}", flush=True)

    def healthy(self) -> list[str]:
        return [node for node in self.nodes.names if node != self.sick]

    def victim(self, draw: random.Random, fits: Callable[[str], object] = bool) -> str:
        """Draws a node. If that is off or does not fit, the next one is taken."""
        names = self.healthy()
        first = draw.randrange(len(names))
        found: list[str] = []

        def search() -> bool:
            found.extend(node for node in names[first:] + names[:first]
                         if self.nodes.pid(node) and fits(node))
            return bool(found)

        wait_until(search, self.bound, "a node that can have the fault", "effect")
        return found[0]

    def prove(self, effect: Callable[[], bool], what: str, node: str | None = None) -> None:
        """Waits for an effect. One that needs a running node ends with the power of `node`."""
        boot = self.nodes.pid(node) if node else None

        def settled() -> bool:
            if effect():
                return True
            overtaken = node is not None and (boot is None or self.nodes.pid(node) != boot)
            self.overtaken += overtaken
            return overtaken

        wait_until(settled, self.bound, what, "effect")

    def shell(self, node: str, script: str) -> None:
        """Runs a script on a node. A node that is off, or a process that has ended, is no error."""
        if self.nodes.pid(node):
            self.nodes.exec(node, "sh", "-c", script)

    def anywhere(self, *command: str) -> None:
        """Runs an administrator's command on one node after another until it succeeds."""
        any(self.nodes.exec(node, *command).returncode == 0 for node in self.reachable())

    def reachable(self) -> list[str]:
        return [node for node in self.nodes.up() if node != self.sick]

    def kill(self, node: str, name: str) -> None:
        """Kills Corosync or the process that has a role."""
        self.mark(f"kill {name} on {node}")
        self.send(node, name, signal.SIGKILL, daemons.has_ended)

    def pause(self, node: str, name: str) -> Undo:
        self.mark(f"pause {name} on {node}")
        self.send(node, name, signal.SIGSTOP, daemons.is_paused)
        return lambda: daemons.send(daemons.find(self.nodes, node, name), signal.SIGCONT)

    def send(self, node: str, name: str, number: signal.Signals,
             effect: Callable[[int], bool]) -> None:
        hit: list[int] = []

        def done() -> bool:
            if any(map(effect, hit)):
                return True
            if all(map(daemons.has_ended, hit)):
                hit[:] = daemons.find(self.nodes, node, name)
                daemons.send(hit, number)
            return False

        self.prove(done, f"{number.name} to reach {name} on {node}", node)

    def power(self, node: str) -> Undo:
        self.mark(f"{node} loses its power")
        boot = self.lost[node] = self.nodes.pid(node)
        lab("kill", node)
        self.prove(lambda: boot is None or self.nodes.pid(node) != boot, f"{node} to be off")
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
        equipment = self.switchboard.equipment
        equipment.reboot(Plug(BOARD, node), node)
        equipment.mend(node)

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

    def unplug(self, node: str) -> None:
        self.mark(f"cut {node}")
        lab("cut", node)
        self.prove(lambda: not network.is_plugged(node), f"the link of {node} to be down")

    def cut(self, node: str, draw: random.Random) -> Undo:
        self.unplug(node)
        time.sleep(draw.uniform(0.5, 8))
        return lambda: self.heal([node])

    def cut_until_fenced(self, node: str) -> None:
        """Cuts the cables of a node until the others have taken its storage from it."""
        self.unplug(node)
        equipment = self.switchboard.equipment
        wait_until(lambda: not equipment.has_storage(node), self.bound,
                   f"{node} to lose its storage")

    def wait_until_stopped(self, node: str) -> None:
        """Waits until a node that was fenced and yet runs has stopped its cluster."""
        wait_until(lambda: not self.nodes.has_manager(node), self.bound,
                   f"{node}, which was fenced, to stop its cluster")

    def heal(self, nodes: list[str]) -> None:
        for node in nodes:
            lab("heal", node)

    def shape(self, node: str, *discipline: str) -> Undo:
        network.shape(node, *discipline)
        self.prove(lambda: network.holds_back(node), f"packets of {node} to be held back")
        return lambda: network.unshape(node)

    def set_clock(self, node: str, step: int) -> None:
        self.shell(node, f"echo {step:+d} >/run/systole/clock")

    def limit_files(self, node: str, size: int) -> None:
        """Limits the file size of all daemons on the node. Processes that they start inherit it."""
        def limited() -> bool:
            pids = daemons.find(self.nodes, node, daemons.ALL_DAEMONS)
            try:
                for pid in pids:
                    resource.prlimit(pid, resource.RLIMIT_FSIZE, (size, resource.RLIM_INFINITY))
            except ProcessLookupError:
                return False  # a daemon has ended, and its successor may have no limit
            return bool(pids)

        self.prove(limited, f"the daemons of {node} to have a limit", node)

    def crash_resource(self, node: str, name: str) -> None:
        with open(f"{WITNESS}/log", "a") as log:
            log.write(f"{time.time():.6f} {node} stop {name}\n")
        state_file(node, name).unlink(missing_ok=True)

    def trouble_agents(self, order: str) -> None:
        """Creates a file that the agent Witness obeys, and waits until one has done so."""
        met = Path(WITNESS, f"{order}.met")
        met.unlink(missing_ok=True)
        Path(WITNESS, order).touch()
        self.prove(met.exists, f"an agent to obey {order}")

    def monitor(self, trouble: str, witnessed: str, seconds: float) -> Undo:
        """The resource's monitor fails or hangs for some seconds on every node."""
        order = f"{trouble}-monitor-{witnessed}"
        self.mark(f"the monitor of {witnessed} {trouble}s")
        self.trouble_agents(order)
        time.sleep(seconds)

        def undo() -> None:
            Path(WITNESS, order).unlink()
            self.anywhere("systole", "resource", "cleanup", witnessed)

        return undo

    def change(self, edits: str) -> None:
        """Changes the CIB by whichever node accepts the change."""
        def made() -> bool:
            answers = (self.nodes.ask(node, "cib", f"<change>{edits}</change>", timeout=30)
                       for node in self.reachable())
            return any(answer is not None and answer.tag == "changed" for answer in answers)

        try:
            wait_until(made, self.bound, f"the CIB to take {edits}")
        except Failure as failure:
            raise Failure(f"{failure}; the last refusal: {self.nodes.refusal}") from None
