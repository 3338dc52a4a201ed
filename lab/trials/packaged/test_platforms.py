"""Tries the packages for other systems, as far as a clean Debian 13 can.

linters            lintian and rpmlint, the firewalld services and the SELinux module
glibc              the native code of the RPM needs no more than glibc 2.34, as RHEL 9 has
dnf, zypper        the RPMs beside stand-ins for Pacemaker's, in their place, and back
distribution-java  the package without a runtime, and an update of Debian's Java
arm64              a node of that package starts a resource under qemu-user
"""
import os
import re
import shutil
from pathlib import Path

import pytest

from harness.commands import TOP, call
from harness.debian import Machines, Node
from harness.machines import table
from harness.plugin import use
from harness.software import (CACHE, INSTALLATION_SECONDS, archive_after, debian_archive,
                              make_packages)
from harness.waiting import Failure, expect
from harness.web_cluster import INSTALL, WebCluster, primitive
from packaged import rpms, stand_ins
from packaged.unit import SUPERVISOR, expect_unit, printed

# firewalld only reads its files here.
SOFTWARE = """
ln -s /dev/null /etc/systemd/system/firewalld.service
apt-get install -y -qq --no-install-recommends rpm dnf zypper rpmlint lintian binutils secilc \
  firewalld qemu-user openjdk-25-jre-headless
mkdir -p /etc/rpm; echo '%_dbpath /var/lib/rpm' >/etc/rpm/macros
cd /root; apt-get -qq -o APT::Sandbox::User=root download openjdk-25-jre-headless
"""
PARTS = TOP / "impl/dist/src/package"
NEWEST_GLIBC = 34
# A JVM that is refused its archive ends with this option.
NEEDS_ARCHIVE = ("ls /usr/lib/systole/archive/tools.*.aot;"
                 "SYSTOLE_TOOL_OPTIONS=-XX:AOTMode=on systole version")
# Nothing is registered with binfmt_misc, so scripts start the emulator.
EMULATE = """
mkdir /opt/arm64; for file in arm64/*.deb; do dpkg-deb -x $file /opt/arm64; done
ln -s usr/lib /opt/arm64/lib
dpkg-deb -x other/*_arm64.deb /opt/arm64
for file in /opt/arm64/usr/lib/systole/{runtime/bin/java,libexec/systole-relay}; do
  mv $file $file.arm64
  printf '#!/bin/sh\\nexec qemu-aarch64 -L /opt/arm64 %s.arm64 "$@"\\n' $file >$file; chmod +x $file
done
"""
SLOW_NODE = """<systole cluster="arm" node="node1"><engine type="corosync"/>
<supervision start-timeout="15min" ping-timeout="15min" stop-timeout="15min"/>
<agents ocf="/opt/arm64/usr/lib/systole/rootfs/usr/lib/ocf" fence="/usr/sbin"/></systole>"""
COROSYNC = """totem {\n version: 2\n cluster_name: arm\n token: 30000\n}
nodelist {\n node {\n name: node1\n nodeid: 1\n ring0_addr: 192.0.2.11\n}\n}
quorum {\n provider: corosync_votequorum\n}
"""


@pytest.fixture(scope="module")
def machines(request: pytest.FixtureRequest, disk: Path) -> Machines:
    rack = use(request, Machines(table(1), disk))
    files = [*make_packages(disk, rpm=True, name=True), PARTS / "rpm/rpmlint.toml",
             Path(__file__).with_name("policy.cil")]
    rack.install(archive_after(debian_archive("corosync", disk), SOFTWARE, disk), files)
    return rack


@pytest.fixture
def node(machines: Machines, disk: Path) -> Node:
    """The node, with a new disk but for root's home."""
    [only] = machines.nodes
    files = [Path(shutil.copy(file, disk)) for file in only.tree.glob("root/*")
             if file.suffix in (".deb", ".rpm", ".toml", ".cil")]
    machines.wipe([only], disk / "installed", files)
    return only


def package(node: Node, pattern: str, *arguments: str) -> None:
    """Puts a package into the folder `other`. SYSTOLE_PACKAGES may name a release that has it."""
    folder = node.tree / "root/other"
    folder.mkdir()
    made = os.environ.get("SYSTOLE_PACKAGES")
    if found := sorted(Path(made).glob(pattern)) if made else []:
        shutil.copy(found[-1], folder)
    else:
        call("ci/package", "--out", str(folder), *arguments, seconds=INSTALLATION_SECONDS)


def start_alone(machines: Machines) -> WebCluster:
    cluster = WebCluster(machines, units="corosync")
    cluster.form("systole", devices=False)
    cluster.option("stonith-enabled", "false")
    cluster.create(primitive("site", "ocf:pacemaker:Dummy"))
    cluster.until("crm_resource --locate -r site | grep 'is running on'")
    return cluster


def test_linters(node: Node) -> None:
    node.run("lintian --allow-root --fail-on error,warning systole*.deb pacemaker.deb")
    node.run("mkdir named; for file in *.rpm; do cp $file named/$(rpm -qp $file).rpm; done;"
             "rpmlint --strict --config rpmlint.toml named/*.rpm")
    node.run("dpkg-deb -x systole.deb files; cp files/usr/lib/firewalld/services/* "
             "/usr/lib/firewalld/services/")
    expect(printed(node, "firewall-offline-cmd --service=systole --get-ports"),
           "5404/udp 5405-5412/udp 7632/tcp", "the ports of the service")
    node.run("firewall-offline-cmd --check-config")
    node.run("mkdir rpm; cd rpm; rpm2archive - <../systole.rpm | tar -xz;"
             "secilc ../policy.cil usr/share/selinux/packages/systole.cil")
    for line in node.run("grep -v -e /var/ -e /run/ rpm/file_contexts").splitlines():
        node.run(f"cd rpm; find . -regextype posix-extended -regex '.{line.split()[0]}' | grep .")


def test_glibc(node: Node) -> None:
    """Functions that are looked up by name have a fallback, or are older."""
    symbols = node.run("mkdir rpm; cd rpm; rpm2archive - <../systole.rpm | tar -xz;"
                       "find . -type f -exec readelf --dyn-syms --wide {} + 2>/dev/null || true")
    needed = max(map(int, re.findall(r"@GLIBC_2\.(\d+)", symbols)))
    if needed > NEWEST_GLIBC:
        raise Failure(f"the RPM needs glibc 2.{needed}: build it with Temurin, not Debian's JDK")
    node.run(f"rpm --query --requires --package systole.rpm | grep -F 'GLIBC_2.{needed})'")


def test_dnf(machines: Machines, node: Node) -> None:
    """With an upgrade under a running node."""
    stand_ins.build(node)
    package(node, "distribution-java/*.x86_64.rpm", "--distribution-java", "rpm")
    rpms.beside_pacemaker(node, rpms.DNF, "./systole.rpm")
    rpms.their_update(node, rpms.DNF)
    rpms.replacement(node, rpms.DNF)
    start_alone(machines)
    before = printed(node, SUPERVISOR)
    node.run(f"{rpms.DNF.install} other/systole-[0-9]*.rpm; test ! -e /usr/lib/systole/runtime;"
             f"test -L /usr/lib/systole/java; {NEEDS_ARCHIVE}")
    expect_unit(node, "pacemaker", "running")
    expect(printed(node, SUPERVISOR), before, "the supervisor")
    if "the earlier Java" not in node.run(f"{rpms.DNF.install} java/*25.0.2*.rpm 2>&1"):
        raise Failure("the update of Java was not reported")
    rpms.way_back(node, rpms.DNF)
    rpms.removal(node, rpms.DNF)


def test_zypper(node: Node) -> None:
    stand_ins.build(node)
    rpms.beside_pacemaker(node, rpms.ZYPPER, "./systole.rpm")
    rpms.their_update(node, rpms.ZYPPER)
    rpms.replacement(node, rpms.ZYPPER)
    rpms.way_back(node, rpms.ZYPPER)
    rpms.removal(node, rpms.ZYPPER)


def test_distribution_java(machines: Machines, node: Node) -> None:
    package(node, "distribution-java/*_amd64.deb", "--distribution-java")
    node.run(f"{INSTALL} ./other/systole_*.deb; {NEEDS_ARCHIVE}")
    cluster = start_alone(machines)
    cluster.expect(f"readlink /proc/$({SUPERVISOR})/exe", "/usr/lib/jvm/java-25-openjdk")
    node.run("touch before")
    # As apt does it: the first call puts off the trigger of a package that depends on this one.
    cluster.expect("dpkg --install openjdk-*.deb; dpkg --configure --pending 2>&1",
                   "the earlier Java")
    node.run(f"find /usr/lib/systole/archive -name '*.aot' -newer before | grep .; {NEEDS_ARCHIVE}")
    cluster.create(primitive("later", "ocf:pacemaker:Dummy"))
    cluster.until("crm_resource --locate -r later | grep 'is running on'")
    node.run("dpkg --purge systole; test ! -e /usr/lib/systole")


def test_arm64(machines: Machines, node: Node) -> None:
    """The daemons and Corosync's libraries are emulated. Corosync and the agent are native."""
    package(node, "*_arm64.deb", "--architecture", "arm64")
    foreign = CACHE / "java/arm64-libraries"
    needed = node.run("dpkg-deb -f other/*_arm64.deb Depends")
    call("ci/packaging/foreign-apt", "arm64", str(foreign), "satisfy", "-y", "--download-only",
         "--no-install-recommends", needed.strip(), seconds=INSTALLATION_SECONDS)
    (node.tree / "root/arm64").mkdir()
    for file in foreign.glob("debs/*lib*.deb"):
        shutil.copy(file, node.tree / "root/arm64")
    (node.tree / "etc/corosync/corosync.conf").write_text(COROSYNC)
    (node.tree / "root/systole.xml").write_text(SLOW_NODE)
    node.run(EMULATE)
    home = "/opt/arm64/usr/lib/systole/bin"
    node.run("systemctl restart corosync;"
             f"systemd-run --unit arm {home}/systoled node --config /root/systole.xml")
    cluster = WebCluster(machines, units="apt-daily.timer")
    machines.wait_seconds = 900
    change = ("<configuration><crm_config><cluster_property_set id='o'><nvpair id='f'"
              " name='stonith-enabled' value='false'/></cluster_property_set></crm_config>"
              f"<resources>{primitive('site', 'ocf:pacemaker:Dummy')}</resources></configuration>")
    cluster.until("grep -q 'opens epoch' /var/log/systole/core.log")
    # qemu-user lacks the signal with which Java closes a socket, so a command may fail at its end.
    cluster.until("grep -q site_start_0 /var/log/systole/executor.log ||"
                  f' {home}/cibadmin --modify -o configuration -X "{change}"')
    cluster.until("grep -q 'site_monitor_10000: rc 0' /var/log/systole/executor.log")
    cluster.expect("ls /run/Dummy-site.state; pgrep -fa 'Systole[d] executor'", "qemu-aarch64")
