"""A guest: a node of the lab that the cluster runs as a virtual machine."""
import os
import time
from collections.abc import Callable

from harness.configuration import pairs
from harness.namespaces import LAB, lab
from harness.waiting import expect
from remote.site import GUEST, REMOTE, Site, location, resource


def hosts(site: Site) -> list[str]:
    return [node for node in site.up() if os.path.exists(f"{LAB}/nodes/{node}/state/machine")]


def add(site: Site) -> None:
    lab("kill", GUEST)
    meta = pairs("meta_attributes", "machine", {"remote-node": GUEST})
    machine = resource("machine", "Machine", {"node": GUEST}).replace("'pacemaker'", "'lab'")
    site.add(machine.replace("<operations>", f"{meta}<operations>")
             + resource(f"job-{GUEST}", "Dummy", {"state": f"/run/lab-state/{GUEST}"}),
             location(f"job-{GUEST}", GUEST, "1000")
             + "".join(location("machine", node, "-INFINITY").replace(
                 "/>", " resource-discovery='never'/>") for node in REMOTE))
    site.homes.append(GUEST)
    site.heal()


def recovers(site: Site, fault: Callable[[str], object], fences_host: bool = False) -> None:
    """After a fault on its host the machine boots again, and the connection is where it runs."""
    since, host, boot = time.time(), hosts(site)[0], site.backend.pid(GUEST)
    fault(host)
    site.wait(lambda: site.backend.pid(GUEST) not in (None, boot), "the next boot of the guest")
    site.heal()
    expect([site.host(GUEST)], hosts(site), "the host of the connection")
    expect(site.fenced(since), [host] * fences_host, "fenced")


def machine_moves(site: Site, _: str) -> None:
    recovers(site, lambda _: site.must("node1", "crm_resource", "--ban", "-r", "machine"))
    site.must("node1", "crm_resource", "--clear", "-r", "machine")


def machine_crashes(site: Site, _: str) -> None:
    recovers(site, lambda _: lab("kill", GUEST))


def executor_ends(site: Site, _: str) -> None:
    """The machine and its job still run, so only the machine's stop makes the job's start safe."""
    recovers(site, lambda _: site.script(GUEST, "kill -KILL $(cat /run/remote.pid)"))


def machine_host_fails(site: Site, _: str) -> None:
    recovers(site, lambda host: [lab("kill", node) for node in (host, GUEST)], fences_host=True)


def machine_stop_fails(site: Site, _: str) -> None:
    """The host is fenced, and is often back before a DC has missed it. Its fail count ends."""
    def fault(host: str) -> None:
        site.must(host, "mount", "--bind", "/dev/null", "/run/lab-state/machine")
        site.must("node1", "crm_resource", "--ban", "-r", "machine")

    host = hosts(site)[0]
    recovers(site, fault, fences_host=True)
    site.must("node1", "crm_resource", "--clear", "-r", "machine")
    names = [pair.get("name", "") for pair in site.state(host).iter("nvpair")]
    expect([name for name in names if name.startswith("fail-count-machine")], [], "fail counts")


ALL = (machine_moves, machine_crashes, executor_ends, machine_host_fails, machine_stop_fails)
