"""NFS on LVM on DRBD. A client keeps one file open and locked through all steps."""
from harness.client import Client
from harness.promises import check_kept
from harness.waiting import Failure, expect
from kernels.recipe import STEP_SECONDS, KernelSite

FILE = "/srv/nfs/export/numbers"
MIRRORED = "grep cs:Connected.*UpToDate/UpToDate /proc/drbd"
CONSTRAINT = "cibadmin -Q -o constraints | grep drbd-fence-by-handler"
PROMOTIONS = "dmesg | grep -c 'role( Secondary -> Primary )' || true"


class Holder:
    """The program that the page starts on the client."""

    def __init__(self, site: KernelSite) -> None:
        self.machine, self.written = site.others[0], 0

    def has_written(self, _: int) -> bool:
        """Whether the server has acknowledged a write since the last call."""
        alive, count = self.machine.run(
            "ls /run/systemd/units | grep -c holder || true;"
            " touch /run/written; wc -l </run/written").split()
        if alive == "0":
            raise Failure(f"the client has got an error:\n{self.machine.run('dmesg | tail')}")
        before, self.written = self.written, int(count)
        return self.written > before


def run(site: KernelSite) -> None:
    site.follow("Install", "Mirror the disk", "Add it to the cluster", "Hold a file and a lock")
    holder = Holder(site)
    with Client(holder.has_written, 1, STEP_SECONDS) as client:
        lose_primary(site, client)
        with site.fencing(), client.outage("nfs, switchover"):
            site.follow("Switch over")
        site.check_healthy()
    site.follow("End the test")
    check_numbers(site)
    lose_primary_beside_outdated_node(site)


def check_numbers(site: KernelSite) -> None:
    acknowledged = set(site.others[0].run("cat /run/written").split())
    check_kept(acknowledged, set(site.script("node1", f"cat {FILE}").split()), "the server")
    site.note(f"all {len(acknowledged)} acknowledged writes are there")


def lose_primary(site: KernelSite, client: Client) -> None:
    site.asked = "node2"
    with site.fencing("node1"):
        with client.outage("nfs, failover"):
            site.switch("off", "node1")
            site.until(CONSTRAINT)
            site.keep_failure("node2")
        site.follow("Lose a node")
        site.run("journalctl | grep 'crm-fence-peer.*constraint.*drbd-fence-by-handler'")
        with client.outage("nfs, the node returns"):
            site.await_return(site.backend.node("node1"))
            site.until(f"{MIRRORED} && ! {CONSTRAINT}")
            site.follow("Bring the node back")
            site.check_healthy()


def lose_primary_beside_outdated_node(site: KernelSite) -> None:
    """Commands that replace the configuration keep the constraint of DRBD's handler."""
    site.asked = "node2"
    site.run("systole export >before.xml; systole options set batch-limit=7")
    entry = int(site.run("systole cib log").split()[0])
    site.run("drbdadm disconnect --force nfs")
    site.until(CONSTRAINT)
    site.script("node1", "echo new >/srv/nfs/export/unmirrored; sync")
    for command in ("apply before.xml --yes", f"cib revert {entry}", f"cib revert {entry} --only",
                    "apply before.xml --yes --no-restart"):
        site.run(f"systole {command}; {CONSTRAINT}")
    site.expect("systole cib log", "by DRBD")
    site.note("apply and revert have kept the constraint")
    promotions = site.run(PROMOTIONS)
    # Without its cluster, the primary stays lost after the fencing has switched it on.
    site.script("node1", "systemctl --quiet disable systole corosync; sync")
    with site.fencing("node1"):
        site.switch("off", "node1")
    site.until("crm_mon -1 | grep -F 'OFFLINE: [ node1 ]'")
    site.settle()
    expect(site.run(PROMOTIONS), promotions, "the number of promotions of node2")
    site.run("! crm_mon -1 | grep -e ' Promoted:' -e 'Failed Resource Actions'")
    site.note("the outdated node is not promoted")
