"""A cluster with remote nodes, and an observer of what really runs on them."""
import os
import xml.etree.ElementTree as ET

from harness.cluster import Cluster
from harness.configuration import pairs
from harness.namespaces import LAB, Namespaces, power_log
from harness.promises import Observer

REMOTE = ("node4", "node5", "node6")
GUEST = "node7"
LIMIT = int(os.environ.get("SYSTOLE_PATIENCE", "150"))


def resource(name: str, kind: str, parameters: dict[str, str], interval: int = 3) -> str:
    """A monitored resource of one of Pacemaker's own agents."""
    return (f"<primitive id='{name}' class='ocf' provider='pacemaker' type='{kind}'>"
            + pairs("instance_attributes", name, parameters)
            + f"<operations><op id='{name}-monitor' name='monitor' interval='{interval}s'"
            " timeout='15s'/></operations></primitive>")


def location(name: str, node: str, score: str) -> str:
    return f"<rsc_location id='{name}-on-{node}' rsc='{name}' node='{node}' score='{score}'/>"


class Site(Cluster[Namespaces]):
    """Each remote node nodeN has a resource job-nodeN, which prefers it."""

    def __init__(self) -> None:
        super().__init__(Namespaces(3))
        self.homes = list(REMOTE)
        self.observer = Observer(self.run_twice, 0.05)
        self.observer.thread.start()

    def set_up(self) -> None:
        super().set_up()
        self.backend.wait_seconds = LIMIT

    def configure(self) -> None:
        self.must("node1", "crm_resource", "-r", "power", "-p", "pcmk_host_list",
                  "-v", " ".join([*self.names, *REMOTE]))
        self.add("".join(resource(node, "remote", {})
                         + resource(f"job-{node}", "Dummy", {"state": f"/run/lab-state/{node}"})
                         for node in REMOTE),
                 "".join(location(f"job-{node}", node, "1000") for node in REMOTE))
        self.heal()

    def run_twice(self) -> list[str]:
        # A single look may see both ends of a move.
        return [f"job-{home}" for home in self.homes
                if all(len(self.runs(home)) > 1 for _ in range(2))]

    def job_file(self, home: str, node: str) -> str:
        return f"{LAB}/nodes/{node}/state/{home}"

    def runs(self, home: str) -> list[str]:
        """The nodes with power on which the job of a remote node runs."""
        return [node for node in [*self.names, *self.homes]
                if os.path.exists(self.job_file(home, node)) and self.backend.pid(node)]

    def started_at(self) -> list[int]:
        return [os.stat(self.job_file(node, node)).st_mtime_ns for node in REMOTE]

    def state(self, node: str) -> ET.Element:
        status = self.backend.status()
        found = None if status is None else status.find(f"node_state[@uname='{node}']")
        return ET.Element("unknown") if found is None else found

    def host(self, node: str) -> str:
        return self.state(node).get("connection_host", "")

    def fenced(self, since: float) -> list[str]:
        return [row.node for row in power_log(since) if row.request == "reboot"]

    def heal(self) -> None:
        """Waits until all nodes are online, and each job is monitored at home."""
        def monitored(node: str) -> bool:
            return self.state(node).find(f".//*[@id='job-{node}_monitor_3000']") is not None

        def members() -> bool:
            return all(self.backend.ask(node, "controller", "<ping/>") is not None
                       and self.state(node).get("join") == "member" for node in self.names)

        self.wait(members, "the cluster nodes")
        self.wait(lambda: all(self.runs(node) == [node] and monitored(node)
                              for node in self.homes),
                  "the jobs on their remote nodes")
        self.settle()
        self.observer.check()
