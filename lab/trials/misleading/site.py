"""A cluster with recovery on evidence, and the records by which a trial is judged."""
import itertools
import re
import time
from datetime import datetime
from pathlib import Path

from harness.cluster import Cluster
from harness.configuration import device
from harness.corosync_log import ring_times
from harness.namespaces import LAB, POWER_LOG, WITNESS, Namespaces
from harness.waiting import Failure, wait_until
from harness.witness import RESOURCES, begin_record, check_witnesses, current_spans

TOKEN_SECONDS = 5
ALL_ANSWER = "heartbeats arrive from all of"


class Site(Cluster[Namespaces]):
    def __init__(self, count: int) -> None:
        super().__init__(Namespaces(count))
        self.offsets: dict[Path, int] = {}
        self.settings = ""
        self.numbers = itertools.count()  # of the trials

    def start(self) -> None:
        begin_record("queries")
        self.set_device("honest")
        self.backend.start(len(self.names), token=TOKEN_SECONDS * 1000, boot_delay=1.5)
        self.wait_until_online()
        self.option("fencing-hold-limit", "0")
        self.add(device("fence_unreliable", self.names)
                 + "".join(f"<primitive id='{name}' class='ocf' provider='lab' type='Witness'/>"
                           for name in RESOURCES), "")
        self.settings = self.totem("node1")
        for value in ("false", "true", "false", "true"):
            self.option("recovery-on-evidence", value)
            wait_until(lambda: all((":5404 " in self.must(node, "ss", "-uan")) == (value == "true")
                                   for node in self.names), 30, f"the sockets to follow {value}")
        self.rest()

    def set_device(self, order: str) -> None:
        Path(WITNESS, "device.new").write_text(f"{order}\n")
        Path(WITNESS, "device.new").replace(Path(WITNESS, "device"))

    def totem(self, node: str) -> str:
        return self.must(node, "corosync-cmapctl", "totem.consensus", "runtime.config.totem.token",
                         "runtime.config.totem.consensus", "systole.")

    def logs(self, node: str) -> list[Path]:
        return sorted(Path(LAB, "nodes", node, "var/log").rglob("*.log"))

    def begin_trial(self) -> None:
        files = [Path(POWER_LOG), Path(WITNESS, "queries")]
        files += [file for node in self.names for file in self.logs(node)]
        self.offsets = {file: file.stat().st_size for file in files}

    def news(self, file: Path) -> str:
        """The text that this trial has added to a file, which may have been rotated."""
        offset = self.offsets.get(file, 0)
        with file.open(errors="replace") as text:
            text.seek(offset if offset <= file.stat().st_size else 0)
            return text.read()

    def logged(self, *nodes: str) -> str:
        return "".join(self.news(file) for node in nodes or self.names for file in self.logs(node))

    def await_log(self, text: str) -> None:
        wait_until(lambda: text in self.logged(), 20, f"'{text}' in a log", "effect")

    def await_query(self, order: str, node: str, limit: float = 20) -> None:
        wait_until(lambda: f"{order} {node}\n" in self.news(Path(WITNESS, "queries")), limit,
                   f"a query about {node} to the {order} device", "effect")

    def fenced(self) -> set[str]:
        return set(re.findall(r"\t(?:off|reboot)\t(\w+)", self.news(Path(POWER_LOG))))

    def await_return(self, node: str) -> None:
        wait_until(lambda: node in self.fenced(), 60, f"the fencing of {node}")
        wait_until(lambda: self.all_answer(node), 90, f"the return of {node}")

    def all_answer(self, node: str) -> bool:
        others = ", ".join(name for name in self.names if name != node)
        return f"{ALL_ANSWER} [{others}]" in self.logged(node)

    def has_heartbeats(self, node: str) -> bool:
        """Whether all heartbeats have arrived since the node's last ring."""
        text = "".join(file.read_text(errors="replace") for file in self.logs(node))
        formed = ring_times(text, time.time())[-1]
        return any(datetime.fromisoformat(moment).timestamp() > formed
                   for moment in re.findall(rf"^(\S+Z) .*{ALL_ANSWER}", text, re.M))

    def rest(self) -> None:
        """After a pause the links stay down for a while, and a change needs a working ring."""
        for node in self.names:
            wait_until(lambda: "disconnected" not in self.must(node, "corosync-cfgtool", "-s"),
                       30, f"the links of {node}")
        change = ("crm_attribute", "-N", "node1", "-n", "rest", "-v", datetime.now().isoformat())
        wait_until(lambda: self.exec("node1", *change).returncode == 0, 60, "a change of the CIB")
        self.wait_until_online()
        self.settle()
        wait_until(lambda: all(map(self.has_heartbeats, self.names)), 30, "all heartbeats")
        wait_until(lambda: all(len(self.backend.places(name)) == 1 for name in RESOURCES), 60,
                   "all resources to run")

    def judge(self, lost: set[str]) -> None:
        healthy = [node for node in self.names if node not in lost]
        left = {f"node{number}"
                for numbers in re.findall(r"Members.* left: ([\d ]+)", self.logged(*healthy))
                for number in numbers.split()}
        if left != lost or self.fenced() != lost:
            raise Failure(f"healthy: {sorted(lost)} were lost, but {sorted(left)} left the ring"
                          f" and {sorted(self.fenced())} were fenced")
        check_witnesses(current_spans([]))
        for node in healthy:
            wait_until(lambda: self.totem(node) == self.settings, 10,
                       f"Corosync's own timeouts on {node}")
