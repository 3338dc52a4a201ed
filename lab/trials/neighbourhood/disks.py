"""The installed systems that the machines of the trials begin with."""
import shutil
from pathlib import Path

from harness.commands import TOP, call
from harness.debian import NODE_TOOL, unpack
from harness.software import debian_archive, make_packages
from machines.shop import NEEDED, UNWANTED

NEIGHBOURS = ("pacemaker, pacemaker-cli-utils, pcs, crmsh, fping, resource-agents,"
              " resource-agents-paf, postgresql, fence-agents, ipmitool, nginx-light, cluster-glue,"
              " sbd, corosync-qdevice, corosync-qnetd, booth, dlm-controld, podman, crun")
# No unit of the cluster starts at boot; sbd above all runs only where a trial has set it up.
PREPARE = """
cd /root
for unit in sbd dlm booth pacemaker corosync corosync-qdevice corosync-qnetd pcsd nginx \\
    postgresql pcsd-ruby exim4 logd; do
  [ ! -e "/lib/systemd/system/$unit.service" ] || systemctl --quiet --root=/ disable "$unit.service"
done
rm -f /etc/corosync/corosync.conf
echo hacluster:secret | chpasswd
"""
BESIDE_PACEMAKER = """
dpkg --install systole.deb
apt-get -qq -o APT::Sandbox::User=root download pacemaker-remote booth-pacemaker
dpkg --install booth-pacemaker_*.deb
"""
IN_PLACE_OF_PACEMAKER = """
apt-get install -y -qq --no-install-recommends corosync-qdevice corosync-qnetd
dpkg --install systole.deb systole-pacemaker.deb
"""


class Disks:
    """Installs each system once. The machines get layers above it."""

    def __init__(self, work: Path) -> None:
        self.work = work
        self.packages = make_packages(work)

    def tree(self, with_pacemaker: bool) -> Path:
        tree = self.work / ("with-pacemaker" if with_pacemaker else "without-pacemaker")
        if not tree.exists():
            unpack(debian_archive(NEIGHBOURS, self.work) if with_pacemaker
                   else debian_archive(NEEDED, self.work, UNWANTED), tree)
            for file in (*self.packages, *(TOP / "lab/agents/stand-ins").iterdir()):
                shutil.copy(file, tree / "root")
            install = BESIDE_PACEMAKER if with_pacemaker else IN_PLACE_OF_PACEMAKER
            call(NODE_TOOL, "prepare", str(tree), "sh", "-euc", f"cd /root{install}{PREPARE}",
                 seconds=900)
        return tree
