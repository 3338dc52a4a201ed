"""GFS2 with DLM and lvmlockd. Both nodes append to one file through all steps."""
from collections.abc import Callable

from harness.client import Client
from harness.promises import check_kept
from harness.waiting import expect
from kernels.recipe import STEP_SECONDS, KernelSite

FILE = "/srv/shared/numbers"
MOUNTED = "grep -qw /srv/shared /proc/mounts"
AGENT = "OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/pacemaker/controld"


def writer(site: KernelSite, node: str) -> Client:
    def append(number: int) -> bool:
        return site.exec(node, "sh", "-ec", f"{MOUNTED}; exec 9>>{FILE}; flock 9;"
                         f" echo {node}-{number} >&9; sync {FILE}",
                         timeout=STEP_SECONDS).returncode == 0

    return Client(append, 2, STEP_SECONDS)


def run(site: KernelSite) -> None:
    site.follow("Install")
    agent_refuses(site)
    site.follow("Add it to the cluster", "Make the file system")
    site.check_healthy()
    break_nodes(site)
    old_fencing_does_not_count(site)


def break_nodes(site: KernelSite) -> None:
    with writer(site, "node1") as first, writer(site, "node2") as second:
        def step(what: str, act: Callable[[KernelSite], None], *victims: str) -> None:
            second.await_answers(f"writes of node2 before: {what}")
            with site.fencing(*victims), first.outage(f"gfs2, {what}"):
                act(site)
                second.await_answers(f"writes of node2 after: {what}")

        step("loss of power", lose_power, "node2")
        step("drain", drain)
        step("dlm_controld dies", kill_daemon, "node2")
    views = site.each(f"cat {FILE}")
    expect(views[0] == views[1], True, "both nodes read the same")
    written = {f"{node}-{number}" for node, client in (("node1", first), ("node2", second))
               for number in client.acknowledged()}
    check_kept(written, set(views[0].split()), "GFS2")
    site.note(f"both nodes read all {len(written)} acknowledged lines")


def agent_refuses(site: KernelSite) -> None:
    """Each condition of the agent's start alone."""
    def refusal(variables: str, status: int, reason: str) -> None:
        site.expect(f"{variables} {AGENT} start || echo status $?", reason, f"status {status}")

    refusal("OCF_RESKEY_CRM_meta_globally_unique=true", 6, "globally-unique=false")
    refusal("OCF_RESKEY_daemon=no_daemon", 5, "no_daemon is missing")
    for option in ("stonith-enabled", "fencing-enabled"):
        site.option(option, "false")
        refusal("", 6, f"{option} is false")
        site.run(f"crm_attribute --name {option} --delete")
    site.expect(f"{AGENT} stop; {AGENT} monitor || echo status $?", "status 7")


def lose_power(site: KernelSite) -> None:
    lost = site.backend.node("node2")
    site.switch("off", lost.name)
    site.wait(lost.is_on, "the fencing of node2")
    site.follow("Lose a node")
    site.keep_failure("node1")
    site.run("dmesg | grep 'gfs2.*jid=.*Replay'")
    site.await_return(lost)
    site.until(MOUNTED, lost.name)
    site.follow("Bring the node back")
    site.check_healthy()


def drain(site: KernelSite) -> None:
    site.follow("Switch over")
    site.check_healthy()


def kill_daemon(site: KernelSite) -> None:
    site.exec("node2", "sh", "-c", "kill -9 $(pidof dlm_controld)")
    site.await_fencing("node2")
    site.await_return(site.backend.node("node2"))
    site.until(MOUNTED, "node2")


def old_fencing_does_not_count(site: KernelSite) -> None:
    """The clock is set back, so the last fencing has a later date than the failure."""
    site.run("! dlm_stonith -n 9")
    with site.fencing("node2"):
        site.run("date -s '-1 hour'; printf 'node=2\\nfail_time=%s\\n' $(date +%s) | dlm_stonith")
