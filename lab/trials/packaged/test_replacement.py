"""Replaces Debian's Pacemaker by our packages on clean nodes, and goes back.

SYSTOLE_DEBIAN chooses the release. Each trial needs those before it, except `earlier-release`
and `crmsh`.
The nodes have no route out, so crmsh reaches no cloud.
"""
import shutil
from argparse import ArgumentParser, Namespace
from pathlib import Path

import pytest

from harness.commands import say
from harness.debian import Machines, Node
from harness.machines import table
from harness.plugin import use
from harness.releases import released
from harness.software import DEBIAN, archive_after, debian_archive, make_packages
from harness.waiting import expect
from harness.web_cluster import INSTALL, WebCluster, primitive
from packaged.files import expect_files
from packaged.unit import (SUPERVISOR, expect_enabled, expect_unit, printed, try_ansible,
                           try_both_names)

THEIRS = "pacemaker pacemaker-cli-utils pacemaker-common pacemaker-resource-agents"
SOFTWARE = f"""
apt-get install -y -qq --no-install-recommends {THEIRS} crmsh csync2 cpio sudo ansible-core
mkdir /root/theirs; cd /root/theirs; apt-get -qq -o APT::Sandbox::User=root download {THEIRS}
"""
REPLACE = f"{INSTALL} ./systole.deb ./systole-pacemaker.deb ./pacemaker.deb"
AGENTS = "/usr/lib/ocf/resource.d/pacemaker"
# An agent that records what a service inherits, and a unit that the node has to stop before.
WITNESSES = f"""
cat >{AGENTS}/Witness <<'END'
#!/bin/sh
[ "$1" != start ] || echo "$(ulimit -Sn) $SITE" >/root/inherited
[ "$1" != stop ] || {{ sleep 2; systemctl is-active storage >/root/storage-at-stop; }}
exec {AGENTS}/Dummy "$@"
END
chmod +x {AGENTS}/Witness
cd /etc/systemd/system; mkdir -p pacemaker.service.d
printf '[Service]\\nExecStart=sleep infinity\\n' >storage.service
printf '%s\\n' '[Unit]' {{Wants,After}}=storage.service '[Service]' Environment=SITE=a \\
  >pacemaker.service.d/site.conf
systemctl daemon-reload
"""

pytestmark = pytest.mark.steps


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--old", type=Path, help="a folder with the debs of an earlier release")


def old_packages(options: Namespace) -> list[Path]:
    if options.old:
        return sorted(options.old.glob("systole*.deb"))
    return [file for main in released() for file in sorted(main.parent.glob("*.deb"))]


@pytest.fixture(scope="module")
def cluster(request: pytest.FixtureRequest, disk: Path) -> WebCluster:
    machines = use(request, Machines(table(2), disk))
    debian = archive_after(debian_archive("corosync", disk), SOFTWARE, disk)
    machines.install(debian, make_packages(disk, name=True))
    return WebCluster(machines, units="pacemaker corosync")


def alone(cluster: WebCluster, node: Node, unit: str) -> None:
    """Makes a cluster of one node, with a resource."""
    cluster.nodes, cluster.asked = [node], node.name
    cluster.form(unit, devices=False)
    cluster.option("stonith-enabled", "false")
    cluster.create(primitive("site", "ocf:pacemaker:Dummy"))
    await_resource(cluster, "site")


def await_resource(cluster: WebCluster, name: str) -> None:
    cluster.until(f"crm_resource --locate -r {name} | grep 'is running on'")


def test_earlier_release(cluster: WebCluster, options: Namespace) -> None:
    """There the unit was an alias. The upgrade stops nothing."""
    node, old = cluster.machines[1], old_packages(options)
    if len(old) != 2:
        pytest.skip("this copy has no history with the last release")
    (node.tree / "root/old").mkdir()
    for file in old:
        shutil.copy(file, node.tree / "root/old")
    node.run(f"{INSTALL} ./old/*.deb")
    alone(cluster, node, "systole")
    before = printed(node, SUPERVISOR)
    node.run(REPLACE)
    expect(printed(node, SUPERVISOR), before, "the supervisor")
    expect_unit(node, "pacemaker", "running")
    expect_enabled(node, "pacemaker")
    cluster.create(primitive("later", "ocf:pacemaker:Dummy"))
    await_resource(cluster, "later")
    node.run("systemctl disable --now pacemaker corosync")
    expect(printed(node, "pgrep -fa 'Systole[d]'; find /run -name 'Dummy-*'"), "",
           "what the stop has left")


def test_their_update(cluster: WebCluster) -> None:
    """After a takeover, an update of Pacemaker stops the node. It has to start again."""
    node = cluster.machines[0]
    node.run(f"{INSTALL} ./systole.deb")
    alone(cluster, node, "pacemaker")
    node.run("systole takeover --go")
    cluster.expect("dpkg --install theirs/*.deb 2>&1", "after the update of Pacemaker; starting it")
    await_resource(cluster, "site")
    expect_unit(node, "systole", "running")
    cluster.expect("crm_attribute --version", "(systole ")
    expect(printed(node, "/usr/lib/systole/libexec/shared-paths check"), "", "foreign files")


def test_files(cluster: WebCluster) -> None:
    """All of Pacemaker's packages are purged. The node still starts at boot, and has its agents."""
    node = cluster.machines[0]
    theirs = node.run("for file in theirs/*.deb; do dpkg-deb --fsys-tarfile $file | tar -t; done")
    node.run(f"{INSTALL} ./systole-pacemaker.deb; dpkg --purge {THEIRS};"
             "dpkg --install systole-pacemaker.deb pacemaker.deb")
    expect_files(node, (path[1:] for path in theirs.split() if not path.endswith("/")))
    expect_enabled(node, "pacemaker")
    node.run("systemctl start systole")
    await_resource(cluster, "site")
    cluster.expect("crm_resource --show-metadata stonith:fence_watchdog", "<resource-agent")
    plan = node.run("apt-get --simulate dist-upgrade").splitlines()
    expect([line for line in plan if line.startswith(("Inst pacemaker ", "Remv"))], [],
           "what an upgrade of the system does")


def test_unit(cluster: WebCluster) -> None:
    """Both names work, and a drop-in of pacemaker.service holds until all resources stop."""
    node = cluster.machines[0]
    node.run(WITNESSES)
    try_both_names(node)
    try_ansible(node)
    cluster.create(primitive("witness", "ocf:pacemaker:Witness"))
    await_resource(cluster, "witness")
    expect(printed(node, "cat inherited"), "1024 a", "what a service inherits")
    node.power_cycle("systemctl poweroff")
    expect(printed(node, "cat storage-at-stop"), "active", "the storage while the resource stopped")
    await_resource(cluster, "witness")


def test_crmsh(cluster: WebCluster) -> None:
    first, second = cluster.nodes = cluster.machines
    cluster.each(REPLACE)
    cluster.each("systemctl disable --now pacemaker corosync; rm /etc/corosync/corosync.conf;"
                 "rm -f /etc/systole/systole.xml /etc/corosync/authkey")
    if DEBIAN == "12":
        say("\nSKIPPED: no `crm cluster join`; that of Debian 12 does not work with its own scp")
        cluster.nodes = [first]
        first.run("crm cluster init -y -n lab -i eth0")
    else:  # with the manual's remedies for the faults of this crmsh
        cluster.each("ln -sf bash /bin/sh")
        first.run("crm cluster init -y -n lab -i eth0 --skip-csync2-sync")
        second.run(f"crm cluster join -y -c {first.name} -i eth0")
    cluster.await_members()
    cluster.nodes[-1].run(
        "crm configure primitive extra ocf:pacemaker:Dummy op monitor interval=10s")
    await_resource(cluster, "extra")
    for node in cluster.nodes:
        expect_enabled(node, "pacemaker")


def test_way_back(cluster: WebCluster) -> None:
    """The commands of the manual, with the packages that the nodes have downloaded."""
    for node in cluster.nodes:
        node.run("rm /etc/apt/preferences.d/systole-pacemaker;"
                 f"{INSTALL} -o APT::Sandbox::User=root ./theirs/*.deb systole-pacemaker-;"
                 "systemctl start systole")
        expect_unit(node, "systole", "running")
        expect(printed(node, "systemctl is-enabled systole"), "enabled", "the start at boot")
        cluster.await_members()
    if "Version: 3" in cluster.run("dpkg --status pacemaker"):  # 2.1 does not know a new CIB
        cluster.settle()
        cluster.run("systole takeover --back")
        cluster.expect("ps -C pacemakerd; crm_resource --locate -r extra", "is running on")
    cluster.each("systemctl stop pacemaker; dpkg --purge systole")
    expect(printed(cluster.nodes[0], f"dpkg --verify {THEIRS}; dpkg-divert --list '*systole*'"), "",
           "what Systole has left")
