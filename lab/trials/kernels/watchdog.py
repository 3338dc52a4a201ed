"""Fencing by the kernel's watchdog, on three nodes without a fence device."""
from harness.waiting import expect
from kernels.site import WATCHDOG, WATCHDOG_SECONDS, Site

RESET = "softdog: Initiating"


def trial(site: Site) -> None:
    """Corosync hangs on the node with db. That node has to be reset before db starts elsewhere."""
    site.form(WATCHDOG)
    site.option("fencing-watchdog-timeout", f"{2 * WATCHDOG_SECONDS}s")
    site.create("<primitive id='db' class='ocf' provider='lab' type='Ledger'/>")
    lost = site.await_start("db")
    site.settle()
    lost.run("sync; kill -STOP $(pidof corosync)")
    site.note(f"Corosync hangs on {lost.name}")
    site.asked = site.await_start("db", but=lost.name).name
    expect([node.name for node in site.backend.nodes if node.printed(RESET)], [lost.name], "resets")
    site.run(f"stonith_admin --history {lost.name} | grep successful")
    site.switch("on", lost.name)
    site.await_return(lost)
    lost.run("grep -a 'the watchdog is not fed' /var/log/systole/supervisor.log")
    site.settle()
    site.await_start("db")
    expect(sum(len(node.ends) for node in site.backend.nodes), 1, "ends of a kernel")
