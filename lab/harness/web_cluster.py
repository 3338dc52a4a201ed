"""A web server on Debian machines: its configuration, its client, and commands that are killed."""
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from harness.cluster import Cluster
from harness.commands import say
from harness.debian import Machines, Node
from harness.machines import table
from harness.waiting import Failure

WEB = "192.0.2.100"
INSTALL = "apt-get install -y -qq --no-install-recommends --allow-downgrades"
# Asks 50 times per second until its input ends. Prints requests, failures and the longest outage.
CLIENT = f"""
import http.client, select, sys, time
asked, failed, longest, last = 0, 0, 0.0, time.monotonic()
while not select.select([sys.stdin], [], [], 0.02)[0]:
    asked += 1
    try:
        server = http.client.HTTPConnection("{WEB}", timeout=3)
        server.request("GET", "/")
        server.getresponse().read()
        last = time.monotonic()
    except (OSError, http.client.HTTPException):
        failed += 1
        longest = max(longest, time.monotonic() - last)
print(asked, failed, longest)
"""


def primitive(name: str, agent: str, more: str = "", monitor: str = "10s",
              **parameters: str) -> str:
    standard, *provider, kind = agent.split(":")
    named = "".join(f" provider='{word}'" for word in provider)
    pairs = "".join(f"<nvpair id='{name}-{key}' name='{key}' value='{value}'/>"
                    for key, value in parameters.items())
    return (f"<primitive id='{name}' class='{standard}'{named} type='{kind}'>"
            f"<instance_attributes id='{name}-set'>{pairs}</instance_attributes><operations>"
            f"<op id='{name}-monitor' name='monitor' interval='{monitor}' timeout='60s'/>{more}"
            "</operations></primitive>")


class WebCluster(Cluster[Machines]):
    def __init__(self, backend: Machines, units: str = "nginx pacemaker corosync") -> None:
        super().__init__(backend)
        self.machines: Sequence[Node] = backend.nodes
        self.asked = self.names[0]
        # The client runs on the switch, so that it outlasts each node.
        backend.connect_host()
        hosts = "\n".join(f"{address} {name}" for name, address, _ in table(len(self.machines)))
        self.each(f"echo '{hosts}' >>/etc/hosts; systemctl disable --now {units};"
                  "rm -f /var/lib/pacemaker/cib/*")

    @property
    def nodes(self) -> Sequence[Node]:
        """The machines that form the cluster."""
        return [self.backend.node(name) for name in self.names]

    @nodes.setter
    def nodes(self, nodes: Sequence[Node]) -> None:
        self.backend.names = [node.name for node in nodes]

    def form(self, unit: str, devices: bool = True) -> None:
        """A new cluster, by default with fence devices."""
        self.write_nodes(self.nodes)
        self.each(f"systemctl restart corosync; systemctl enable --now {unit}")
        self.await_members()
        self.run("crm_attribute -t rsc_defaults -n resource-stickiness -v 100")
        for node in self.nodes if devices else ():
            self.create_device(node.name, self.address(node)[1])

    def write_nodes(self, nodes: Sequence[Node]) -> None:
        """Writes the files of a cluster of these nodes on each of them. Ids follow their order."""
        places = ",".join(f"{node.name}={self.address(node)[0]}" for node in nodes)
        for node in nodes:
            node.run("printf %0256d 1 >key; systole cluster setup --name shop --token 5000 --force"
                     f" --key key --nodes {places}")

    def address(self, node: Node) -> tuple[str, str]:
        """The addresses of a machine and of its power switch."""
        return table(len(self.machines))[self.machines.index(node)][1:]

    def create_device(self, name: str, switch: str) -> None:
        self.create(primitive(f"power-{name}", "stonith:fence_ipmilan", pcmk_host_list=name,
                              ip=switch, username="admin", password="open-sesame"))

    def start(self, unit: str) -> None:
        """A new cluster with fence devices and the web server."""
        self.form(unit)
        self.create_web()

    def create_web(self) -> None:
        self.create("<group id='web'>" + primitive("address", "ocf:heartbeat:IPaddr2", ip=WEB)
                    + primitive("server", "ocf:heartbeat:nginx") + "</group>")
        self.run("crm_resource --wait")

    def begin(self, *command: str) -> "subprocess.Popen[str]":
        return subprocess.Popen(
            self.nodes[0].entering(*command), text=True,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    @contextmanager
    def load(self, what: str, allowed_outage: float) -> Iterator[None]:
        """Fails if the client waits too long, or if a node is fenced."""
        cuts, begun = self.backend.power_cuts(), time.monotonic()
        command = ["ip", "netns", "exec", self.backend.network, sys.executable, "-c", CLIENT]
        with subprocess.Popen(
                command, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as client:
            try:
                yield
            finally:
                asked, failed, outage = client.communicate()[0].split()
        say(f"{what}: {time.monotonic() - begun:.0f} s, {asked} requests, {failed} failed,"
            f" longest outage {float(outage):.1f} s")
        if float(outage) > allowed_outage or cuts != self.backend.power_cuts():
            raise Failure(f"{what}: the service was interrupted, or a node was fenced")

    def interrupt(self, command: str, step: str) -> None:
        """Runs a command and kills it just after it has announced a step."""
        with self.begin("sh", "-c", f"echo $$; exec timeout 900 {command}") as process:
            assert process.stdout
            pid, lines = process.stdout.readline().strip(), []
            for line in process.stdout:
                lines.append(line)
                if step in line:
                    self.run(f"kill -9 -- -{pid}")
                    return
        raise Failure(f"`{command}` did not reach '{step}':\n{''.join(lines)}")
