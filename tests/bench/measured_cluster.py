"""The lab's cluster as a measurement sees it. It uses only commands that both managers have."""
import os
import re
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from harness.cluster import Cluster
from harness.commands import Result, run
from harness.configuration import pairs
from harness.corosync_log import ring_times
from harness.namespaces import LAB, Namespaces, Switching, power_log, state_file
from harness.waiting import Failure, wait_until

LIMIT_SECONDS = 120


class Usage(NamedTuple):
    kilobytes: int
    seconds: float
    child_seconds: float


def poll(condition: Callable[[], object], what: str, pause: float = 0.05) -> None:
    wait_until(condition, LIMIT_SECONDS, what, pause=pause)


def idle_share() -> float:
    """Waits for a quiet machine, at most 90 s. Returns how idle it was in the last second."""
    def ticks() -> tuple[int, int]:
        values = [int(word) for word in Path("/proc/stat").read_text().split()[1:9]]
        return values[3] + values[4], sum(values)

    for _ in range(90):
        before = ticks()
        time.sleep(1)
        idle, total = (after - earlier for after, earlier in zip(ticks(), before))
        if idle >= 0.75 * total:
            break
    return idle / max(1, total)


def processor_clock(pid: int) -> int:
    """The id that clock_getcpuclockid(3) returns on Linux. That clock includes ended threads."""
    return ~pid << 3 | 2


def dummy(name: str, provider: str = "pacemaker") -> str:
    operations = "".join(
        f"<op id='{name}-{action}' name='{action}' interval='{interval}' timeout='20s'/>"
        for action, interval in (("monitor", "10s"), ("start", "0s"), ("stop", "0s")))
    return (f"<primitive id='{name}' class='ocf' provider='{provider}' type='Dummy'>"
            + pairs("instance_attributes", name, {"state": f"/run/lab-state/{name}.state"})
            + f"<operations>{operations}</operations></primitive>")


class MeasuredCluster(Cluster[Namespaces]):
    def __init__(self, count: int) -> None:
        super().__init__(Namespaces(count))

    def exec(self, node: str, *command: str, timeout: float = LIMIT_SECONDS) -> Result:
        """Enters the node directly, because the start of cluster.sh would be measured too."""
        return run("nsenter", "-t", str(self.backend.pid(node)), "-m", "-u", "-i", "-n", "-p",
                   "--wd=/", "env", "-i", "HOME=/root", "LANG=C.UTF-8",
                   f"PATH={os.environ['LAB_PATH']}", *command, timeout=timeout)

    def configure(self) -> None:
        """A fence device, six single resources, a group of three, and a clone."""
        options = {"stonith-enabled": "true", "stonith-timeout": "60s", "no-quorum-policy": "stop",
                   # One node is fenced again and again, and has to take the resource back.
                   "fencing-hold-limit": "0"}
        for name, value in options.items():
            self.option(name, value)
        self.must("node1", "crm_attribute", "-t", "rsc_defaults", "-n", "resource-stickiness",
                  "-v", "100")
        self.add("<primitive id='st' class='stonith' type='fence_lab'>"
                 + pairs("instance_attributes", "st", {"pcmk_host_list": " ".join(self.names)})
                 + "<operations><op id='st-monitor' name='monitor' interval='60s' timeout='20s'/>"
                 "</operations></primitive>"
                 + "".join(dummy(f"r{number}") for number in range(1, 6)) + dummy("h1", "heartbeat")
                 + f"<group id='g1'>{dummy('ga')}{dummy('gb')}{dummy('gc')}</group>"
                 f"<clone id='c1-clone'>{pairs('meta_attributes', 'c1', {'interleave': 'true'})}"
                 f"{dummy('c1')}</clone>",
                 "<rsc_location id='loc-r1' rsc='r1' node='node2' score='50'/>")
        self.settle()

    def rest(self, nodes: Sequence[str] = ()) -> None:
        """Waits until these nodes, by default all, are online and nothing is left to do."""
        wanted = set(nodes or self.names)
        poll(lambda: self.online(self.up()[0]) == wanted, f"{sorted(wanted)} to be online")
        self.exec(self.up()[0], "crm_resource", "--wait")

    def coordinator(self) -> str:
        return self.must(self.up()[0], "crmadmin", "-D").split()[-1]

    def place(self, resource: str, node: str) -> None:
        if self.backend.places(resource) != [node]:
            self.must("node1", "crm_resource", "--move", "-r", resource, "-N", node)
            poll(lambda: self.backend.places(resource) == [node], f"{resource} on {node}")
            self.must("node1", "crm_resource", "--clear", "-r", resource)
        self.rest()

    def started_at(self, resource: str, nodes: Sequence[str], since: float) -> float:
        """Waits for a start on one of the nodes. The agent's state file has its time."""
        starts: list[float] = []

        def look() -> bool:
            for node in nodes:
                with suppress(FileNotFoundError):
                    # The clock of files is coarse.
                    if (moment := state_file(node, resource).stat().st_mtime) >= since - 0.005:
                        starts.append(moment)
            return bool(starts)

        poll(look, f"the start of {resource}", 0.002)
        return starts[0]

    def switchings(self, node: str, since: float) -> list[Switching]:
        return [row for row in power_log(since) if row.node == node and row.request != "status"]

    def ring_formed_at(self, node: str, since: float) -> float:
        log = Path(LAB, "nodes", node, "var/log/corosync/corosync.log").read_text()
        for moment in ring_times(log, since):
            if moment >= since - 0.01:
                return moment
        raise Failure(f"Corosync on {node} has logged no new ring")

    def processor_seconds(self, nodes: Sequence[str] = ()) -> float:
        """Of the cluster manager's processes on these nodes, by default all, with ended threads."""
        return sum(process.seconds for node in nodes or self.names
                   for process in self.usage(node).values())

    def usage(self, node: str) -> dict[int, Usage]:
        """For each process of the cluster manager on a node."""
        namespace, found = os.readlink(f"/proc/{self.backend.pid(node)}/ns/pid"), {}
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):  # the process has just ended
                name = (process / "comm").read_text().strip()
                if (os.readlink(process / "ns/pid") != namespace
                        or name in ("tini", "sleep", "systemd", "dbus-daemon", "corosync")):
                    continue
                children = (process / "stat").read_text().rpartition(")")[2].split()[13:15]
                memory = re.findall(r"^Pss: +(\d+)", (process / "smaps_rollup").read_text(), re.M)
                seconds = time.clock_gettime(processor_clock(int(process.name)))
                found[int(process.name)] = Usage(sum(map(int, memory)), seconds,
                                                 sum(map(int, children)) / os.sysconf("SC_CLK_TCK"))
        return found
