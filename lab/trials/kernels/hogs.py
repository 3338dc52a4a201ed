"""A service takes all memory or processor time of a node that has a watchdog."""
from harness.kernels import KernelNode
from harness.waiting import comes_true, expect
from kernels.site import WATCHDOG, WATCHDOG_SECONDS, Site


def start(site: Site) -> KernelNode:
    site.form(WATCHDOG)
    site.option("stonith-enabled", "false")
    site.add("".join(f"<primitive id='{name}' class='ocf' provider='lab' type='{agent}'>"
                     f"<operations><op id='{name}-monitor' name='monitor' interval='10s'"
                     " timeout='200s'/></operations></primitive>"
                     for name, agent in (("hog", "Hog"), ("db", "Ledger"))), "")
    site.await_start("db")
    site.settle()
    return site.await_start("hog")


def changes(site: Site, resource: str) -> list[str]:
    return [event.what for event in site.backend.events() if event.resource in (resource, "")]


def expect_no_harm(site: Site) -> None:
    expect(changes(site, "db"), ["start"], "changes of db and of its node's power")
    site.settle()
    site.run("systemctl is-active systole; crm_resource --locate -r db | grep 'running on'")
    expect(changes(site, "db"), ["start"], "changes of db and of its node's power")


def memory(site: Site, swap: bool) -> None:
    """The kernel kills the hog, and only the hog is restarted."""
    node = start(site)
    if swap:
        node.run("mkswap /dev/ubdb; swapon /dev/ubdb")
    node.run("echo memory >/run/hog")
    site.wait(lambda: changes(site, "hog").count("start") > 1 or changes(site, "db") != ["start"],
              "the restart of the hog")
    expect_no_harm(site)
    expect([found[1] for _, found in node.printed(r"Killed process \d+ \((.*?)\)")], ["python3"],
           "processes that the kernel has killed")
    if swap:
        node.run("grep '^pswpout [1-9]' /proc/vmstat")


def processor(site: Site) -> None:
    node = start(site)
    node.run("echo cpu >/run/hog")
    comes_true(lambda: changes(site, "db") != ["start"], 3 * WATCHDOG_SECONDS)
    expect(changes(site, "db"), ["start"], "changes of db and of its node's power")
    load = node.run("cat /proc/loadavg; kill -STOP -- -$(cat /run/hog.pid)").split()[0]
    expect(float(load) > 16, True, f"effect: a load above 16, not {load}")
    expect_no_harm(site)
