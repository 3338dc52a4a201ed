"""Each trial starts its nodes, injects one fault that stays, and checks the recovery."""
import os
from pathlib import Path

import pytest

from harness.commands import must
from harness.namespaces import LAB
from harness.plugin import use
from harness.waiting import Failure, comes_true, expect, wait_until
from lasting.site import DISK, PAUSE, Site

THREE = ("node1", "node2", "node3")


@pytest.fixture
def site(request: pytest.FixtureRequest) -> Site:
    made = Site()
    use(request, made.backend)
    request.addfinalizer(made.down)
    return made


def test_watchdog_cable(site: Site) -> None:
    """The node with db is cut off."""
    site.add_watchdogs(THREE)
    site.start(3, db_on="node3")
    site.switch("cut", "node3")
    site.expect_move("node3", 120)


def test_watchdog_corosync_hangs(site: Site) -> None:
    """Corosync hangs on the node with db. The watchdog has to reset that node."""
    site.add_watchdogs(THREE)
    site.start(3, db_on="node3")
    site.do("node3", "kill -STOP $(cat /run/corosync.pid)")
    site.expect_move("node3", 120)


def test_watchdog_stop_fails(site: Site) -> None:
    """A stop fails. The node has to be down before db starts elsewhere."""
    site.add_watchdogs(THREE)
    site.start(3, db_on="node3")
    site.do("node3", "touch /run/busy /run/sick")
    site.expect_move("node3", 120)


def test_watchdog_two_nodes_and_a_remote(site: Site) -> None:
    """Two nodes that know a remote node are parted. Neither may count the other as fenced."""
    site.add_watchdogs(THREE[:2])
    site.start(2, db_on="node2",
               nodes="<nodes><node id='far1' uname='far1' type='remote'/></nodes>")
    site.switch("cut", "node2")
    site.moves_from("node2", 90)


def test_disk_hangs(site: Site) -> None:
    """The disk of a node that runs nothing hangs. Then the node with db loses its power."""
    site.add_disk("node2")
    site.start(3, db_on="node3")
    site.note("the disk of node2 hangs")
    must("fsfreeze", "--freeze", str(DISK))
    site.switch("kill", "node3")
    site.expect_move("node3", 330)


def test_executor_cannot_start(site: Site) -> None:
    """The executor of an idle node fails at each start. Then db crashes on a healthy node."""
    site.start(3, db_on="node1")
    site.do("node3", "cd /run/systole; rm executor.sock; mkdir -p executor.sock/content;"
                     " kill -KILL $(cut -d' ' -f1 executor.sock.lock)")
    log = Path(LAB, "nodes/node3/var/log/pacemaker/systole/supervisor.log")
    wait_until(lambda: log.read_text().count("ended: exit status") >= 5, 60,
               "the executor to fail five times", "effect", pause=PAUSE)
    site.expect_restart("node1", 300)


def test_disk_turns_read_only(site: Site) -> None:
    """After an error, the disk of the node with db is read-only. Then db crashes."""
    site.add_disk("node3")
    site.start(3, db_on="node3")
    site.note("the disk of node3 is read-only")
    Path("/sys/fs/ext4", os.path.basename(site.device), "trigger_fs_error").write_text("trial")
    wait_until(lambda: site.exec("node3", "touch", "/var/lib/pacemaker/x").returncode, 30,
               "the disk to refuse writes", "effect", pause=PAUSE)
    site.expect_restart("node3", 80)


def test_stop_with_a_systemd_resource(site: Site) -> None:
    """systemd stops Systole on a node that runs a unit as a resource. Nobody is fenced."""
    site.start(3, db_on="node1", resources=(
        "<primitive id='unit' class='systemd' type='lab-demo'><operations>"
        "<op id='unit-stop' name='stop' interval='0' timeout='20s'/></operations></primitive>"))
    site.add("", "<rsc_location id='unit-at' rsc='unit' node='node2' score='INFINITY'/>")
    site.settle()
    expect(site.script("node2", "systemctl is-active lab-demo").strip(), "active", "the unit")
    boot = site.backend.pid("node2")
    site.do("node2", "systemctl stop systole")
    if comes_true(lambda: site.backend.pid("node2") != boot, 15, PAUSE):
        raise Failure("node2 was fenced")
