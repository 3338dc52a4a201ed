"""An administrator's work of a week on clean Debian nodes, with `systole` and without XML.

A step fails if a node is fenced, if a resource runs twice, or if one is restarted without a
request. All but the last two end with three nodes and all services. With --keep the machines stay
after the steps, also after a failure. Each line of the standard input is then a step, which is
read anew from its file, or `NODE COMMAND`.
"""
import shutil
import sys
from argparse import ArgumentParser, Namespace
from itertools import product
from pathlib import Path

import pytest

from harness.debian import Machines
from harness.plugin import use
from harness.selection import names_in
from harness.software import make_packages
from harness.waiting import Failure
from harness.web_cluster import WEB
from machines.office import TABLE, Office, installed_tree
from machines.shop import LEDGER, WEB_GROUP

USAGE, UNSAFE = 64, 107
RING = "corosync-quorumtool | grep 'Ring ID'"

pytestmark = pytest.mark.steps


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--package", type=Path)
    parser.add_argument("--keep", action="store_true")


def plan(options: Namespace) -> list[str]:
    return ["install", *(options.trials or names_in(sys.modules[__name__]))]


@pytest.fixture(scope="module")
def office(request: pytest.FixtureRequest, disk: Path, options: Namespace) -> Office:
    package = options.package or make_packages(disk)[0]
    made = Office(use(request, Machines(TABLE, disk)), installed_tree(package, disk))
    if options.keep:
        request.addfinalizer(lambda: made.obey(request.module))
    return made


def test_install(office: Office) -> None:
    places = ",".join(f"{node.name}={node.address}" for node in office.nodes)
    setup = f"systole cluster setup --name shop --token 5000 --nodes {places}"
    office.run(f"{setup}; for node in node2 node3; do"
               " scp -qp /etc/corosync/authkey $node:/etc/corosync; done")
    office.each(f"{setup}; systole cluster start")
    office.await_members()
    office.run(f"""
        for n in 1 2 3; do
          systole resource create power-node$n stonith:fence_ipmilan pcmk_host_list=node$n \\
            ip=192.0.2.2$n lanplus=1 username=admin password=secret
        done
        systole resource create address ocf:heartbeat:IPaddr2 ip={WEB} --group web
        systole resource create server systemd:nginx --group web
        systole resource create app {LEDGER} --group web
        systole resource create db {LEDGER} --promotable
        cibsecret set app token first-secret""")
    office.settle()
    office.expect("systole cib query", 'name="resource-stickiness" value="100"')


def test_resources(office: Office) -> None:
    """Resources are inserted, changed and deleted. Only those that are named may restart."""
    with office.work("a group gets members", ["app", "cache", "queue"]):
        office.run(f"systole resource create queue {LEDGER} --group web --after app"
                   " --op 'monitor interval=7s';"
                   f"systole resource create cache {LEDGER} --group web --before app --wait")
    office.expect("systole resource show web | grep -o 'primitive id=.[a-z]*' | cut -c15-",
                  "address server cache app queue")
    with office.work("a monitor is changed"):
        office.run("systole resource update server --op 'monitor interval=3s' --wait")
    office.expect("systole resource show server", 'interval="3s"')
    office.refuses("systole resource update address ipp=192.0.2.101", None, "Did you mean ip?")
    with office.work("a change is previewed"):
        office.expect("systole resource update queue token=new --dry-run", "Restart queue")
    restarts(office, "queue", "systole resource update queue token=new --wait")
    restarts(office, "queue", "systole resource restart queue")
    with office.work("resources are deleted", ["app", "cache", "queue"]):
        office.run(f"systole resource move queue {office.holder('queue').name};"
                   "systole resource delete queue cache --wait")
    office.run("! systole export | grep -E 'queue|cache'")


def restarts(office: Office, resource: str, command: str) -> None:
    before = len(office.ledger())
    with office.work(command, [resource]):
        office.run(command)
    if (changes := [entry.change for entry in office.ledger()[before:]]) != ["stop", "start"]:
        raise Failure(f"`{command}` has not restarted {resource} once: {changes}")


def test_rules(office: Office) -> None:
    """Constraints, options, a fencing level and an alert."""
    office.each("printf '#!/bin/sh\\necho $CRM_alert_rsc >>$CRM_alert_recipient\\n' >/srv/note;"
                "chmod 755 /srv/note; install -m 666 /dev/null /var/log/alerts")
    office.refuses("systole options set no-quorum-polcy=freeze", None, "no-quorum-policy")
    office.refuses("systole options set no-quorum-policy=frezze", None, "freeze")
    office.refuses("systole options set resource-stickiness=1", None, "--resource-defaults")
    away = office.other(office.holder("app"))
    with office.work("rules are added", ["report"]):
        office.run(f"""
            systole options set no-quorum-policy=freeze
            systole options set --resource-defaults resource-stickiness=200
            systole fence-level add node3 1 power-node3
            systole alert create notes /srv/note --recipient /var/log/alerts --select resources
            systole resource create report {LEDGER} --meta target-role=Stopped
            systole constraint add order web then report
            systole constraint add colocation report with web score=-INFINITY
            systole constraint add location report on {away.name} score=50 id=report-place
            systole resource start report --wait""")
    if office.holder("report") is not away:
        raise Failure(f"report is not on {away.name}")
    away.run("timeout 30 sh -c 'until grep -x report /var/log/alerts; do sleep 0.2; done'")
    office.expect("systole constraint list report", "report-place", "order", "colocation")
    with office.work("rules are deleted", ["report"]):
        office.run("systole constraint delete report-place; systole alert delete notes;"
                   "systole resource delete report --wait")
    office.run("systole export >all.xml; systole apply all.xml --check; ! grep report all.xml")


def test_failure(office: Office) -> None:
    """A start fails on one node. The commands explain it on another one, while ssh is off."""
    broken, asked = office.nodes[1], office.nodes[2]
    office.each("systemctl stop ssh")
    with office.work("a failed start is explained", ["job"]):
        broken.run("touch /run/ledger-refuses")
        office.run(f"systole resource create job {LEDGER} --meta target-role=Stopped;"
                   f"systole constraint add location job on {broken.name} score=1000;"
                   "systole resource start job --wait || true")
        for command in ("status", "timeline", "incidents"):
            office.expect(f"systole {command} 2>&1", "job", broken.name, "the volume is locked")
        findings = asked.run("systole cluster check 2>&1 || true")
        if "ssh" in findings or "job" not in findings:
            raise Failure(f"the check needs ssh, or misses the failure:\n{findings}")
        broken.run("rm /run/ledger-refuses")
        office.run("systole resource cleanup job --wait")
        if office.holder("job") is not broken:
            raise Failure(f"job has not returned to {broken.name}")
        office.run("systole resource delete job --wait")
    office.each("systemctl start ssh")


def test_token(office: Office) -> None:
    """With the manual's token time, a pause that would have cost a fencing is not noticed."""
    paused = office.other(office.holder("app"))
    with office.work("the token time is raised"):
        office.follow("corosync", "Change the token time")
        rings = office.each(RING)
        # The old token and consensus together are 11 s.
        paused.run("systemctl kill -s STOP corosync; sleep 12;"
                   "ps -C corosync -o state= | grep T; systemctl kill -s CONT corosync")
    if office.each(RING) != rings:
        raise Failure("the pause has made a new ring")
    with office.work("the token time is lowered"):
        office.each("sed -i 's/token: .*/token: 5000/' /etc/corosync/corosync.conf")
        office.run("corosync-cfgtool -R")
        office.until("corosync-cmapctl -g runtime.config.totem.token | grep '= 5000'")


def test_links(office: Office) -> None:
    """With the manual's second link, a node that loses its first cable goes on working."""
    cut = next(node for node in office.nodes[1:] if node is not office.holder("app"))
    office.connect_second_network()
    with office.work("a link is added, and a cable is pulled"):
        office.follow("corosync", "Add a second link")
        office.each("ss -Huln | grep 198.51.100.*:5406")
        office.run("! systole cluster check | grep -E 'single-link|links-shared|conf-'")
        office.switch("cut", cut.name)
        office.until("systole metrics | grep '^ha_cluster_corosync_ring_errors [1-9]'")
        cut.run("systole options set batch-limit=9; systole options unset batch-limit")
        office.switch("heal", cut.name)
        for node in office.names:
            office.until("corosync-cfgtool -n | grep -c 'enabled connected' | grep -x 4", node)
    with office.work("a link is removed"):
        office.follow("corosync", "Remove a link")
        office.until("! corosync-cfgtool -n | grep 'LINK: 1'")


def test_power(office: Office) -> None:
    """All nodes are switched off and on. Each resource stops once and starts once."""
    before, export = len(office.ledger()), office.run("systole export")
    office.follow("maintenance", "Switch all nodes off")
    office.wait(lambda: not office.up(), "all nodes to be off")
    office.switch("on", *office.names)
    for node in office.nodes:
        node.await_boot()
    office.each("! pgrep 'java|corosync$'")
    office.follow("maintenance", "Start all nodes again")
    office.settle()
    office.each("systemctl is-enabled corosync; systemctl is-enabled systole")
    changes = sorted((entry.change, entry.resource) for entry in office.ledger()[before:])
    expected = sorted([("demote", "db"), ("promote", "db"),
                       *product(("stop", "start"), (*WEB_GROUP, "db", "db", "db"))])
    if changes != expected or office.backend.power_cuts():
        raise Failure(f"a node was fenced, or the resources did this: {changes}")
    if office.run("systole export") != export:
        raise Failure("the configuration has changed")


def test_grow(office: Office) -> None:
    """A fourth node, as the manual adds and removes it."""
    spare = office.machines[3]
    office.each("sed -i 's|</systole>|<supervision ping-timeout=\"40s\"/>&|'"
                " /etc/systole/systole.xml")
    office.expect("systole node add node4=192.0.2.14 --dry-run 2>&1",
                  "no fence device can fence node4", "+ nodelist.node4.nodeid: 4")
    spare.run("test ! -e /etc/systole/systole.xml; systemctl start nginx")
    office.refuses("systole node add node4=192.0.2.14", UNSAFE, "nginx runs on node4")
    spare.run("systemctl stop nginx; : >/var/log/ledger")
    with office.work("a node is added", ["db@node4"]):
        office.follow("nodes", "Add a node")
        office.use(4)
    office.each("grep 40s /etc/systole/systole.xml; cibsecret get app token | grep first-secret")
    office.refuses("systole node remove node4", UNSAFE, "node4 still runs db")
    office.refuses("systole node remove node1", USAGE, "node1 is this node")
    with office.work("a node is removed", ["db@node4"]):
        office.run("systole resource ban web node4")
        office.follow("nodes", "Remove a node")
        office.use(3)
    office.run("! systole cib query | grep -v '<took ' | grep node4")
    # A node erases the durations of a deleted resource a few seconds later.
    office.until("systole cib query >/tmp/cib && ! grep node4 /tmp/cib")
    spare.run("! ls /etc/corosync/authkey && ! ls /var/lib/systole/secrets && ! pgrep corosync")


def test_interruption(office: Office) -> None:
    """Both commands are killed and repeated. The service prefers the new node, and has to stay."""
    add, remove = "systole node add node4=192.0.2.14", "systole node remove node4"
    with office.work("an addition is killed and repeated"):
        office.interrupt(add, "write corosync.conf")
        office.run("systole constraint add location web --rule '#uname eq node4' id=new-home")
        office.interrupt(add, "node4: start")
        office.expect(f"{add} 2>&1", "node4 is in standby", "server")
        office.use(4)
    office.expect("crm_node --list", "5 node4 member")
    with office.work("a removal is killed and repeated"):
        office.interrupt(remove, "write corosync.conf")
        office.expect(f"ssh node2 {remove} 2>&1", "a rule of new-home still names node4")
        office.use(3)
    office.run("systole constraint delete new-home; ! systole cib query | grep node4")


def test_backup(office: Office) -> None:
    office.run("rm -f shop.tar.gz")
    office.follow("backup", "Save")
    office.expect("stat -c %a shop.tar.gz", "600")
    before = office.run("systole export")
    with office.work("a running cluster is restored"):
        office.run("systole options set batch-limit=7; cibsecret set app token second-secret")
        office.follow("backup", "Restore a running cluster")
    check_restored(office, before)
    saved = shutil.copy(office.nodes[0].tree / "root/shop.tar.gz", office.backend.work)
    office.wipe(office.nodes, [Path(saved)])
    office.follow("backup", "Restore lost nodes")
    office.settle()
    check_restored(office, before)
    starts = sorted(entry.resource for entry in office.ledger()
                    if entry.change == "start" and entry.node != "node4")
    if starts != sorted([*WEB_GROUP, "db", "db", "db"]) or office.backend.power_cuts():
        raise Failure(f"a node was fenced, or the restore has started {starts}")


def check_restored(office: Office, before: str) -> None:
    office.each("cibsecret get app token | grep -x first-secret")
    if (after := office.run("systole export")) != before:
        raise Failure(f"the configuration was\n{before}\nand is now\n{after}")


def test_replacement(office: Office) -> None:
    """A machine is installed anew, and becomes the same node."""
    last = office.nodes[-1]
    before = office.run("systole export")
    with office.work("a node stops", office.moved_from(last)):
        last.run("systole cluster stop")
        office.nodes = office.nodes[:-1]
    office.wipe([last])
    with office.work("its machine is replaced", [f"db@{last.name}"]):
        office.run(f"systole node add {last.name}={last.address}")
        office.nodes = [*office.nodes, last]
    check_restored(office, before)


def test_shrink(office: Office) -> None:
    """Two nodes, as the manual sets them up. Then a third comes and goes beside the arbiter."""
    with office.work("two nodes remain", office.moved_from(office.nodes[2])):
        office.follow("two-nodes", "Without a third machine")
        office.use(2)
    single(office)
    with office.work("a quorum device is added"):
        office.follow("two-nodes", "With a quorum device")
        office.run("systole node drain node2 --dry-run; systemctl stop corosync-qdevice")
        office.until("(systole node drain node2 --dry-run || true) | grep 'the quorum device'")
        office.run("systemctl start corosync-qdevice")
        office.until("corosync-quorumtool | grep 'Total votes: *3'")
    with office.work("a third node joins the quorum device"):
        office.expect("systole node add node3=192.0.2.13 --standby 2>&1", "even number of nodes")
        office.use(3)
        office.until("corosync-quorumtool | grep -c ' A,V,' | grep -x 3")
        office.run("systole node remove node3; ! grep two_node /etc/corosync/corosync.conf")
        office.use(2)
        office.until("corosync-quorumtool | grep 'Total votes: *3'")


def single(office: Office) -> None:
    """One node is left, and keeps its quorum while the second one is added again."""
    second = office.nodes[1]
    with office.work("one node remains", office.moved_from(second)):
        office.run("systole node drain node2; systole node remove node2")
        office.use(1)
    with office.work("a second node is added", ["db@node2"]):
        office.run("systole node add node2=192.0.2.12")
        office.use(2)
    office.expect("corosync-quorumtool", "2Node Quorate")


def test_uninstall(office: Office) -> None:
    """It follows the step shrink."""
    office.follow("nodes", "Uninstall")
    office.each("! pgrep 'java|corosync$|nginx' && ! grep -rs first-secret /etc /var/lib/systole"
                " && ! ls -d /usr/lib/systole && ! ls /var/lib/pacemaker/cib/cib.xml")
    if office.backend.power_cuts() or office.holders():
        raise Failure(f"a node was fenced, or these still run: {office.holders()}")
