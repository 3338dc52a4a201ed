"""A cluster of either manager on any back end, as Pacemaker's commands show it."""
import shlex
import time
import xml.etree.ElementTree as ET
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Generic, TypeVar

from harness import configuration
from harness.backend import Backend
from harness.commands import Result, output_of
from harness.waiting import Failure, wait_until

AnyBackend = TypeVar("AnyBackend", bound=Backend)


class Cluster(Generic[AnyBackend]):
    repeat_seconds = 0.3  # between the attempts of `until`

    def __init__(self, backend: AnyBackend) -> None:
        self.backend = backend
        self.asked = ""  # the node that runs the commands which name none; by default the first
        self.begun = time.monotonic()

    @property
    def names(self) -> list[str]:
        return self.backend.names

    @property
    def first(self) -> str:
        return self.asked or self.names[0]

    def up(self) -> list[str]:
        return self.backend.up()

    def note(self, text: str) -> None:
        print(f"{time.monotonic() - self.begun:6.1f} s  {text}", flush=True)

    def switch(self, verb: str, *nodes: str) -> None:
        self.note(f"{verb} {' '.join(nodes)}")
        for node in nodes:
            self.backend.switch(verb, node)

    def exec(self, node: str, *command: str, timeout: float = 60) -> Result:
        return self.backend.exec(node, *command, timeout=timeout)

    def must(self, node: str, *command: str, seconds: float = 0) -> str:
        result = self.exec(node, *command, timeout=seconds or self.backend.command_seconds)
        return output_of(result, f"{node}: `{' '.join(command)}`")

    def script(self, node: str, text: str, seconds: float = 0) -> str:
        return self.must(node, self.backend.shell, "-ec", text, seconds=seconds)

    def run(self, text: str, seconds: float = 0) -> str:
        return self.script(self.first, text, seconds)

    def each(self, text: str) -> list[str]:
        """Runs a script on all nodes at once."""
        with ThreadPoolExecutor() as pool:
            runs = [pool.submit(self.script, node, text) for node in self.names]
            return [run.result() for run in runs]

    def expect(self, command: str, *texts: str) -> None:
        output = " ".join(self.run(command).split())
        for text in texts:
            if text not in output:
                raise Failure(f"`{command}` does not print '{text}' but: {output}")

    def wait(self, condition: Callable[[], object], what: str) -> None:
        wait_until(condition, self.backend.wait_seconds, what)

    def until(self, command: str, node: str = "") -> None:
        """A node repeats a shell command until it succeeds."""
        node, limit = node or self.first, self.backend.wait_seconds
        loop = shlex.quote(f"until {command}; do sleep {self.repeat_seconds}; done")
        if self.exec(node, "sh", "-c", f"timeout {limit} sh -c {loop} >/dev/null 2>&1",
                     timeout=limit + 60).returncode != 0:
            status = self.exec(node, "crm_mon", "-1rf").stdout
            raise Failure(f"{node}: waited {limit:g} s in vain for `{command}`\n{status}")

    def online(self, asked: str) -> set[str]:
        """Empty while the daemons of the asked node do not answer."""
        status = self.exec(asked, "crm_mon", "-1", "--output-as=xml")
        if status.returncode != 0:
            return set()
        return {node.attrib["name"] for node in ET.fromstring(status.stdout).findall(
            "./nodes/node[@online='true'][@pending='false'][@unclean='false']")}

    def wait_until_online(self) -> None:
        self.wait(lambda: len(self.online(self.first)) == len(self.names), "all nodes to be online")

    def await_members(self) -> None:
        """Unlike `wait_until_online`, it does not count remote nodes."""
        # Pacemaker 3 has the time of the join in place of `online`.
        self.until("cibadmin -Q | grep '<node_state .* join=.member' | grep -v remote_node="
                   f" | grep -cE 'crmd=.(online|[1-9])' | grep -x {len(self.names)}")

    def settle(self) -> None:
        self.must(self.first, "crm_resource", "--wait")

    def cibadmin(self, *arguments: str) -> None:
        self.must(self.first, "cibadmin", *arguments)

    def option(self, name: str, value: str) -> None:
        self.must(self.first, "crm_attribute", "-n", name, "-v", value)

    def create(self, element: str, section: str = "resources") -> None:
        self.cibadmin("--create", "-o", section, "-X", element)

    def add(self, resources: str, constraints: str) -> None:
        self.cibadmin("--modify", "-o", "configuration", "-X",
                      configuration.section(resources, constraints))

    def set_up(self) -> None:
        """Waits for the nodes, and configures defaults and a fence device."""
        self.wait_until_online()
        for section, values in (("rsc_defaults", {"resource-stickiness": "100"}),
                                ("op_defaults", {"timeout": "90s"})):
            defaults = configuration.pairs("meta_attributes", section, values)
            self.cibadmin("--modify", "--allow-create", "-o", section, "-X",
                          f"<{section}>{defaults}</{section}>")
        # The trials may fence one node several times, which Systole would answer with standby.
        self.option("fencing-hold-limit", "0")
        self.clear()

    def clear(self) -> None:
        """Stops all services and leaves only the fence device in the configuration."""
        device = configuration.device(self.backend.fence_agent, self.names)
        self.stop_all("true")
        self.cibadmin("--replace", "-o", "constraints", "-X", "<constraints/>")
        self.cibadmin("--replace", "-o", "resources", "-X", f"<resources>{device}</resources>")
        self.stop_all("false")

    def stop_all(self, value: str) -> None:
        self.option("stop-all-resources", value)
        self.settle()
