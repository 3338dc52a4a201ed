"""The lab's cluster with all victims on one node. Both managers understand its commands."""
import os
import re
import signal
import time
from datetime import datetime
from pathlib import Path

from crashing.victims import NODE, VICTIMS, primitive
from harness.cluster import Cluster
from harness.namespaces import LAB, Namespaces
from harness.waiting import Failure, wait_until


class Site(Cluster[Namespaces]):
    def __init__(self) -> None:
        super().__init__(Namespaces(2))

    def configure(self) -> None:
        """The setting comes last, so it has to reach services that already run."""
        self.set_up()
        for victim in VICTIMS.values():
            self.script(NODE, victim.prepare)
        self.add("".join(primitive(name, victim.agent, victim.parameters)
                         for name, victim in VICTIMS.items()),
                 f"<rsc_location id='only' rsc-pattern='^({'|'.join(VICTIMS)}|s[0-9]+)$'"
                 " node='node2' score='-INFINITY' resource-discovery='never'/>")
        self.settle()
        self.must(NODE, "crm_attribute", "-t", "rsc_defaults", "-n", "monitor-on-evidence",
                  "-v", "true")

    def processes(self) -> list[Path]:
        """The folders in /proc of the node's processes."""
        namespace, found = os.readlink(f"/proc/{self.backend.pid(NODE)}/ns/pid"), []
        for process in Path("/proc").glob("[0-9]*"):
            try:
                if os.readlink(process / "ns/pid") == namespace:
                    found.append(process)
            except (FileNotFoundError, ProcessLookupError):  # it has just ended
                continue
            except PermissionError:  # it belongs to the machine, since root may read a node's
                continue
        return found

    def process(self, pid_inside: str) -> Path:
        for process in self.processes():
            try:
                if re.search(rf"^NSpid:.*\t{pid_inside}$", (process / "status").read_text(), re.M):
                    return process
            except (FileNotFoundError, ProcessLookupError):
                continue
        raise Failure(f"{NODE} has no process {pid_inside}")

    def main_pid(self, name: str) -> str:
        """As the node counts it."""
        return Path(self.backend.path(NODE, VICTIMS[name].pid_file)).read_text().split()[0]

    def crash(self, name: str) -> float:
        """Kills the main process and its workers. Returns the moment, once the service is down."""
        main = self.process(self.main_pid(name))
        family = [main.name, *(main / "task" / main.name / "children").read_text().split()]
        moment = time.time()
        for pid in family:
            try:
                os.kill(int(pid), signal.SIGKILL)
            except ProcessLookupError:  # a worker has followed its parent
                continue
        wait_until(lambda: not main.exists(), 10, f"the end of {name}", "injected", pause=0.001)
        return moment

    def log(self) -> str:
        """Of Systole's executor."""
        return Path(LAB, "nodes", NODE, "var/log/pacemaker/systole/executor.log").read_text()

    def failed_monitor_began(self, name: str) -> float:
        """The executor logs the end of the agent and its duration."""
        found = re.findall(rf"^(\S+) .* {name}_monitor_\d+: rc [1-9]\d*, status 0, (\d+) ms",
                           self.log(), re.M)
        if not found:
            raise Failure(f"no monitor of {name} has failed")
        return datetime.fromisoformat(found[-1][0]).timestamp() - int(found[-1][1]) / 1000

    def watches(self, *names: str) -> list[str]:
        """What the executor watches of these resources."""
        question = "".join(f"<primitive id='{name}'/>" for name in names)
        answer = self.backend.ask(NODE, "executor", f"<watches>{question}</watches>")
        return [] if answer is None else [one.attrib["subject"] for one in answer]

    def await_watch(self, name: str) -> None:
        subject = "unit web.service" if name == "unit" else f"process {self.main_pid(name)} "
        self.wait(lambda: subject in "".join(self.watches(name)), f"a watch on {subject}")

    def executor(self) -> Path:
        for process in self.processes():
            try:
                if b"\0executor\0" in (process / "cmdline").read_bytes():
                    return process
            except (FileNotFoundError, ProcessLookupError):
                continue
        raise Failure(f"{NODE} has no executor")
