"""A cluster of Systole on nodes with their own kernels."""
from harness.cluster import Cluster
from harness.kernels import KernelNode, Kernels
from harness.promises import holders
# Such a node is slow, and shares its processor with others.
TOKEN_SECONDS = 15
WATCHDOG_SECONDS = 30
WATCHDOG = f"watchdog='/dev/watchdog' watchdog-timeout='{WATCHDOG_SECONDS}s'"


class Site(Cluster[Kernels]):
    repeat_seconds = 3

    def form(self, supervision: str = "ping-timeout='120s'", elements: str = "") -> None:
        """Starts the cluster, now and at each boot. The arguments are parts of systole.xml."""
        nodes = "".join(f"node {{\nname: {node.name}\nnodeid: {number}\n"
                        f"ring0_addr: {node.address}\n}}\n"
                        for number, node in enumerate(self.backend.nodes, 1))
        self.each(f"""
cat >/etc/corosync/corosync.conf <<X
totem {{\nversion: 2\ncluster_name: lab\ntoken: {TOKEN_SECONDS}000\n}}
logging {{\nto_logfile: yes\nlogfile: /var/log/corosync/corosync.log\ntimestamp: on\n}}
quorum {{\nprovider: corosync_votequorum\ntwo_node: {int(len(self.names) == 2)}\n}}
nodelist {{\n{nodes}}}
X
cat >/etc/systole/systole.xml <<X
<systole cluster='lab' node='$(uname -n)'><engine type='corosync'/>
<supervision start-timeout='200s' {supervision}/>{elements}</systole>
X""")
        self.start_cluster()

    def start_cluster(self) -> None:
        self.each("systemctl --quiet enable corosync systole; sync")
        self.each("systemctl start corosync systole")
        self.await_members()
        self.note("all nodes have joined")

    def holder(self, resource: str) -> str | None:
        """Fails if any resource has run twice."""
        return holders(self.backend.events()).get(resource)

    def await_start(self, resource: str, but: str = "") -> KernelNode:
        self.wait(lambda: self.holder(resource) not in (None, but), f"the start of {resource}")
        self.note(f"{resource} runs on {self.holder(resource)}")
        return self.backend.node(str(self.holder(resource)))

    def await_return(self, *nodes: KernelNode) -> None:
        for node in nodes:
            node.await_boot()
            # A command of Systole would take the processor from the daemons that start.
            self.until("systemctl is-active systole", node.name)
        self.await_members()
        self.note("all nodes have joined")
