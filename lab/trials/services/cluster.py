"""A cluster of either manager, as Pacemaker's commands and the lab show it."""
import xml.etree.ElementTree as ET

from campaign.lab import Failure, run, wait_until
from campaign.nodes import Nodes
from services import configuration

# Seconds for each step. It only has to tell a slow machine from a cluster that is stuck.
LIMIT = 240


def must(*command: str) -> str:
    result = run(*command, timeout=LIMIT)
    if result.returncode != 0:
        raise Failure(f"{' '.join(command)} ended with {result.returncode}: {result.stdout}")
    return result.stdout


def expect(found: object, wanted: object, what: str) -> None:
    if found != wanted:
        raise Failure(f"{what}: found {found}, wanted {wanted}")


class Cluster(Nodes):
    def __init__(self, count: int = 3) -> None:
        super().__init__(count)

    def must(self, node: str, *command: str) -> str:
        result = self.exec(node, *command, timeout=LIMIT)
        if result.returncode != 0:
            raise Failure(f"{node}: {command} ended with {result.returncode}: {result.stdout}")
        return result.stdout

    def script(self, node: str, text: str) -> str:
        return self.must(node, "sh", "-ec", text)

    def path(self, node: str, path: str) -> str:
        """Where the observer finds a file of a node."""
        return f"/proc/{self.pid(node)}/root{path}"

    def kernel_table(self, node: str, name: str) -> str:
        """A table of /proc as the node sees it; empty if the node is off."""
        try:
            with open(f"/proc/{self.pid(node)}/{name}") as table:
                return table.read()
        except OSError:
            return ""

    def listens(self, node: str, port: int) -> bool:
        return (f":{port:04X} {'0' * 8}:0000 0A" in self.kernel_table(node, "net/tcp")
                or f":{port:04X} {'0' * 32}:0000 0A" in self.kernel_table(node, "net/tcp6"))

    def wait_until_online(self) -> None:
        def online() -> bool:
            status = self.exec(self.names[0], "crm_mon", "-1", "--output-as=xml")
            wanted = "./nodes/node[@online='true'][@pending='false'][@unclean='false']"
            return (status.returncode == 0
                    and len(ET.fromstring(status.stdout).findall(wanted)) == len(self.names))

        wait_until(online, LIMIT, "all nodes to be online")

    def settle(self) -> None:
        self.must(self.names[0], "crm_resource", "--wait")

    def cibadmin(self, *arguments: str) -> None:
        self.must(self.names[0], "cibadmin", *arguments)

    def set_up(self) -> None:
        self.wait_until_online()
        for section, values in (("rsc_defaults", {"resource-stickiness": "100"}),
                                ("op_defaults", {"timeout": "90s"})):
            defaults = configuration.pairs("meta_attributes", section, values)
            self.cibadmin("--modify", "--allow-create", "-o", section, "-X",
                          f"<{section}>{defaults}</{section}>")
        # The trials may fence one node several times, which Systole would answer with standby.
        self.must(self.names[0], "crm_attribute", "-n", "fencing-hold-limit", "-v", "0")
        self.clear()

    def add(self, resources: str, constraints: str) -> None:
        self.cibadmin("--modify", "-o", "configuration", "-X",
                      configuration.section(resources, constraints))

    def clear(self) -> None:
        """Stops all services and leaves only the fence device in the configuration."""
        hosts = {"pcmk_host_list": " ".join(self.names)}
        device = ("<primitive id='power' class='stonith' type='fence_lab'>"
                  f"{configuration.pairs('instance_attributes', 'power', hosts)}</primitive>")
        self.stop_all("true")
        self.cibadmin("--replace", "-o", "constraints", "-X", "<constraints/>")
        self.cibadmin("--replace", "-o", "resources", "-X", f"<resources>{device}</resources>")
        self.stop_all("false")

    def stop_all(self, value: str) -> None:
        self.must(self.names[0], "crm_attribute", "-n", "stop-all-resources", "-v", value)
        self.settle()
