"""Nodes with their own kernels at the point where a recipe begins."""
from harness.kernels import Kernels
from kernels.site import TOKEN_SECONDS, Site
from recipes.page import Page
from recipes.steps import Steps

STEP_SECONDS = 1500  # on a busy machine a node takes several minutes to join
# Page faults are so slow on these kernels that locking the daemons' memory would take minutes.
PATIENT = """
sed -i "s|</systole>|<supervision start-timeout='600s' ping-timeout='300s'/>&|" \\
  /etc/systole/systole.xml
cd /etc/systemd/system
mkdir systole.service.d corosync.service.d
printf '%s\\n' '[Service]' TimeoutStartSec=15min WatchdogSec=5min \\
  UnsetEnvironment=SYSTOLE_LOCK_MEMORY >systole.service.d/slow.conf
printf '%s\\n' '[Service]' TimeoutStartSec=15min \\
  'CapabilityBoundingSet=~CAP_IPC_LOCK CAP_SYS_RESOURCE' >corosync.service.d/slow.conf
systemctl daemon-reload"""


class KernelSite(Site, Steps[Kernels]):
    """Two nodes with their fence devices."""

    repeat_seconds = 10

    def set_up_for(self, page: Page) -> None:
        self.page, self.others = page, self.backend.nodes[len(self.names):]
        self.backend.command_seconds = self.backend.wait_seconds = STEP_SECONDS
        places = ",".join(f"{name}={self.backend.node(name).address}" for name in self.names)
        self.each(f"""
printf %0256d 1 >key
systole cluster setup --name shop --token {TOKEN_SECONDS}000 --key key --nodes {places}
{PATIENT}""")
        self.start_cluster()
        for name in self.names:
            self.run(f"systole resource create power-{name} stonith:fence_machine"
                     f" pcmk_host_list={name}" + " pcmk_delay_base=5s" * (name == "node1"))
        # The trials fence one node several times, which Systole would answer with standby.
        self.option("fencing-hold-limit", "0")
        self.settle()

    def slow_down(self) -> None:
        """Gives each operation ten minutes, and each monitor ten times its interval."""
        self.run("crm_attribute --type op_defaults --name timeout --update 600s")
        self.each("sed -Ei 's/resource create [^ ]+ [^ ]+/& --bare/; s/ timeout=[0-9]+s//g;"
                  f" s/interval=[0-9]+/&0/g' /usr/share/systole/recipes/{self.page.recipe}.sh")
