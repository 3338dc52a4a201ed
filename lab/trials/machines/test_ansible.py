"""The Ansible role and its example, from clean Debian nodes to a failover.

node5 is the control machine. It has the Ansible of the Debian that SYSTOLE_DEBIAN names.
"""
import json
import re
import shutil
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import pytest

from harness.cluster import Cluster
from harness.commands import TOP, say
from harness.debian import Machines
from harness.machines import table
from harness.plugin import use
from harness.software import archive_after, debian_archive, make_packages
from harness.waiting import Failure, expect

pytestmark = pytest.mark.steps

# Without the recommended packages, which would be all of Ansible's collections and some gigabytes.
SOFTWARE = ("apt-get satisfy -y -qq --no-install-recommends 'ansible-core, ipmitool, iputils-ping,"
            " resource-agents-base | resource-agents, fence-agents-ipmilan | fence-agents'")
PASSWORD = "open-sesame"
EXAMPLE = "root/ansible/example"
ADDRESS = "192.0.2.100"
# The files that the role may change, the packages, and the starts of the daemons.
FINGERPRINT = """
find /etc/hosts /etc/corosync /etc/systole /etc/systemd/system /var/lib/dpkg/status \\
  /var/cache/systole-ansible -printf '%p %T@\\n' 2>/dev/null | sort
systemctl show --property=InvocationID corosync.service systole.service"""
REPOSITORY = """
mkdir /srv/packages; cd /srv/packages; cp /root/systole.deb .
{ dpkg-deb --field systole.deb; echo "Filename: systole.deb"; echo "Size: $(stat -c %s systole.deb)"
  echo "SHA256: $(sha256sum <systole.deb | cut -c1-64)"; } >Packages
echo 'deb [trusted=yes] file:/srv/packages ./' >/etc/apt/sources.list"""


@dataclass(frozen=True)
class Run:
    output: str
    changed: dict[str, int]

    def shows(self, *texts: str) -> None:
        words = " ".join(self.output.split())
        for text in texts:
            if text not in words:
                raise Failure(f"Ansible's output lacks '{text}':\n{self.output[-6000:]}")


class Site(Cluster[Machines]):
    def __init__(self, backend: Machines, package: Path) -> None:
        super().__init__(backend)
        self.control, self.package = backend.node("node5"), package
        self.example = self.control.tree / EXAMPLE
        self.each("rm -f /etc/apt/sources.list.d/*; : >/etc/apt/sources.list")  # no way out
        backend.names = ["node1", "node2", "node3"]
        shutil.copytree(TOP / "ansible", self.example.parent)
        shutil.copy(package, self.example / "systole_1_all.deb")
        self.variables: dict[str, object] = {"power_password": PASSWORD, "systole_token": 10000,
                                             "systole_packages": ["ipmitool", "iputils-ping"]}

    def inventory(self, names: Sequence[str]) -> None:
        hosts = {name: {"ansible_host": address, "power_switch": switch}
                 for name, address, switch in table(4)}
        (self.example / "inventory.yml").write_text(
            json.dumps({"shop": {"hosts": {name: hosts[name] for name in names}}}))

    def play(self, options: str = "", status: int = 0, **variables: object) -> Run:
        (self.example / "own.json").write_text(json.dumps({**self.variables, **variables}))
        self.note(f"ansible-playbook {options} {variables or ''}")
        result = self.control.exec(
            "sh", "-c", f"cd /{EXAMPLE}; LC_ALL=C.UTF-8 ANSIBLE_PYTHON_INTERPRETER=auto_silent"
            f" ansible-playbook cluster.yml -e @own.json --diff {options} 2>&1", timeout=3600)
        output = result.stdout
        say("\n".join(re.findall(r"^(?:\[WARNING|\[DEPRECATION|node\d +: ok=).*", output, re.M)))
        expect(result.returncode, status, f"{output[-9000:]}\nAnsible's status")
        expect(re.findall(f".*{PASSWORD}.*", output), [], "Ansible's lines with the password")
        return Run(output, {host: int(count) for host, count in
                            re.findall(r"^(node\d) +: ok=\d+ +changed=(\d+)", output, re.M)})

    def fingerprint(self) -> list[str]:
        machines = [self.script(name, FINGERPRINT) for name in self.up()]
        return [*machines, self.run("systole export 2>&1 || true")]

    def play_without_effect(self, options: str = "", status: int = 0, **variables: object) -> Run:
        before = self.fingerprint()
        run = self.play(options, status, **variables)
        expect(self.fingerprint(), before, f"{run.output}\nthe machines after this run")
        return run

    def play_in_vain(self, options: str = "", status: int = 0, **variables: object) -> Run:
        run = self.play_without_effect(options, status, **variables)
        expect(set(run.changed.values()), {0}, f"{run.output}\nthe changes of this run")
        return run

    def starts(self) -> list[str]:
        return self.each("systemctl show --property=InvocationID corosync.service systole.service")

    def configure(self, line: str) -> None:
        with (self.example / "cluster.j2").open("a") as file:
            print(line, file=file)

    def holders(self) -> list[str]:
        return [node.name for node in self.backend.nodes if node.has_address(ADDRESS)]


@pytest.fixture(scope="module")
def site(request: pytest.FixtureRequest, disk: Path) -> Site:
    package = make_packages(disk)[0]
    archive = archive_after(debian_archive("corosync, libvotequorum8", disk), SOFTWARE, disk)
    machines = use(request, Machines(table(5), disk))
    machines.install(archive, [])
    return Site(machines, package)


def test_wrong_variables(site: Site) -> None:
    site.play_in_vain("--limit node1", 2, systole_token="soon").shows("systole_token")
    site.play_in_vain("--limit node1", 2).shows("node2, node3 did not take part")


def test_check_of_bare_machines(site: Site) -> None:
    run = site.play_without_effect("--check")
    run.shows("./systole_1_all.deb", "cluster setup --name shop", "systole apply")
    expect([host for host, count in run.changed.items() if count], site.names, "hosts to change")


def test_first_run(site: Site) -> None:
    run = site.play("-vvv")
    site.expect("systole status", "3 of 3 nodes online", "address Started", "power-node3 Started")
    keys = set(site.each("base64 -w0 /etc/corosync/authkey"))
    expect(len(keys), 1, "the number of keys")
    logs = "".join(site.each("journalctl --no-pager"))
    for secret in (keys.pop()[:40], PASSWORD):
        expect((run.output + logs).count(secret), 0, "the key or the password in logs")
    site.each("systemctl is-enabled systole corosync; ! ls /run/systole-input-* 2>/dev/null")


def test_second_run(site: Site) -> None:
    site.play_in_vain()
    site.play_in_vain("--check")


def test_new_node(site: Site) -> None:
    """It is the first host of the play, and has its package from a repository."""
    shutil.copy(site.package, site.backend.node("node4").tree / "root/systole.deb")
    site.script("node4", REPOSITORY)
    site.variables["systole_package_files"] = []
    site.inventory(["node4", "node1", "node2", "node3"])
    site.configure("systole constraint add location power-node4 on node4 score=-INFINITY")
    predicted = site.play_without_effect("--check")
    predicted.shows("node add node4=192.0.2.14", "+ primitive power-node4")
    starts, holders = site.starts(), site.holders()
    site.play()
    expect((site.starts(), site.holders()), (starts, holders), "the daemons and the service")
    site.backend.names.append("node4")
    site.expect("systole status", "4 of 4 nodes online", "power-node4 Started")
    site.play_in_vain()


def test_changed_configuration(site: Site) -> None:
    site.configure("systole resource create gateway ocf:pacemaker:ping host_list=192.0.2.15")
    site.variables["power_password"] = PASSWORD + "-anew"
    predicted = site.play_without_effect("--check")
    predicted.shows("+ primitive gateway", "(hidden)")
    expect(sum(predicted.changed.values()), 1, "predicted changes")
    expect(site.play().changed, predicted.changed, "changes")
    site.until("systole cib query --section status | grep 'name=\"pingd\" value=\"1\"'")


def test_interruption_needs_consent(site: Site) -> None:
    site.configure("systole resource update address nic=eth0")
    site.play_in_vain("--limit node1", 2).shows("status 107")
    site.play("--limit node1", systole_allow_interruption=True).shows("nic")
    site.expect("systole export", 'value="eth0"')


def test_other_cluster(site: Site) -> None:
    site.play_in_vain("", 2, systole_cluster_name="mall").shows("belongs to the cluster 'shop'")


def test_stopped_and_unreachable_nodes(site: Site) -> None:
    site.script("node3", "systole cluster stop")
    site.script("node2", "systemctl stop ssh.service ssh.socket")
    # A shared connection of the last play would outlast the server.
    run = site.play("", 4, ansible_ssh_args="-o ControlPath=none")
    run.shows("The role removes no node; 'systole node remove node2' does")
    expect(run.changed, {"node1": 0, "node2": 0, "node3": 1, "node4": 0}, "changes")
    site.expect("systole status", "4 of 4 nodes online")


def test_failover(site: Site) -> None:
    expect(site.backend.power_cuts(), 0, "fencings so far")
    [lost] = site.holders()
    site.asked = next(name for name in site.names if name != lost)
    site.switch("off", lost)
    site.wait(lambda: set(site.holders()) - {lost}, "the address to move")
    site.expect("systole fence-history", f"{lost} reboot ok")
