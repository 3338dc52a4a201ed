"""The two installed systems. They differ only in the cluster manager's packages."""
import shutil
from collections.abc import Sequence
from pathlib import Path

from harness.commands import TOP, call
from harness.debian import NODE_TOOL, overlay, unpack
from harness.machines import table
from harness.software import debian_archive, make_packages
from twin.scenario import Scenario

AGENTS = TOP / "lab/agents/twin"
NEEDED = ("pacemaker, pacemaker-cli-utils, pcs, crmsh, fping, corosync-qdevice, corosync-qnetd,"
          " bzip2")
# Nothing of the cluster starts at boot, so that a fenced node does not race with the recovery.
COMMON = """
cd /etc/systemd/system
find multi-user.target.wants timers.target.wants -type l ! -name ssh.service -delete
rm -f /etc/corosync/corosync.conf
mkdir -p /usr/lib/ocf/resource.d/twin /var/log/twin
cp /usr/lib/twin/recorded@.service .
cp /usr/lib/twin/Recorder /usr/lib/ocf/resource.d/twin/
cp /usr/lib/twin/fence_recorder /usr/sbin/
echo 'd /run/twin' >/etc/tmpfiles.d/twin.conf
echo 'COROSYNC_QNETD_OPTIONS="-s off"' >/etc/default/corosync-qnetd
"""
SYSTOLE = """
dpkg --force-depends --purge pacemaker pacemaker-cli-utils
dpkg --force-depends --install /root/systole.deb
dpkg --force-depends --install /root/systole-pacemaker.deb
"""
# An earlier release cannot start without systole.xml.
OLD_RELEASE = "mkdir -p /etc/systole; touch /etc/systole/systole.xml"


def install_pacemaker(disk: Path) -> Path:
    theirs = disk / "pacemaker"
    unpack(debian_archive(NEEDED, disk), theirs)
    shutil.copytree(AGENTS, theirs / "usr/lib/twin")
    call(NODE_TOOL, "prepare", str(theirs), "sh", "-euc", COMMON)
    return theirs


def install_systole(theirs: Path, package: Path | None) -> Path:
    """A tree beside Pacemaker's. `package` stands in for this build's."""
    ours = theirs.with_name("systole")
    overlay(theirs, ours)
    make_packages(ours / "root")
    if package:
        shutil.copy(package, ours / "root/systole.deb")
    call(NODE_TOOL, "prepare", str(ours), "sh", "-euc", SYSTOLE + (OLD_RELEASE if package else ""),
         seconds=900)
    return ours


def corosync_conf(scenario: Scenario, listed: Sequence[str]) -> str:
    addresses = [row[1] for row in table(len(scenario.nodes) + 1)]
    votes = f"two_node: {int(len(listed) == 2)}"
    if scenario.quorum_device:
        share, algorithm = ("votes: 1", "ffsplit") if len(listed) == 2 else ("", "lms")
        votes = section("device", "model: net", share, section(
            "net", "tls: off", f"host: {addresses[-1]}", f"algorithm: {algorithm}"))
    return "".join([
        # These save processor time: an idle token rests after 3 rounds instead of 30, and nodes
        # pause between join messages while only some of their links are up.
        section("totem", "version: 2", "cluster_name: twin", "token: 5000",
                "seqno_unchanged_const: 3", "send_join: 10"),
        section("logging", "to_logfile: yes", "logfile: /var/log/corosync/corosync.log"),
        section("quorum", "provider: corosync_votequorum", votes),
        section("nodelist", *(
            section("node", f"name: {node}", f"nodeid: {at + 1}", f"ring0_addr: {addresses[at]}")
            for at, node in enumerate(scenario.nodes) if node in listed))])


def section(name: str, *lines: str) -> str:
    return "\n".join([f"{name} {{", *lines, "}\n"])
