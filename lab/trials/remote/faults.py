"""What happens to a remote node, and who may be fenced for it."""
import os
import time

from harness.namespaces import lab
from harness.waiting import expect
from remote import guest
from remote.commands import release
from remote.site import Site


def resource_fails(site: Site, node: str) -> None:
    since = time.time()
    os.remove(site.job_file(node, node))
    site.heal()
    expect(site.fenced(since), [], "fenced")


def connection_moves(site: Site, node: str) -> None:
    """The resources keep running, and their monitors follow."""
    host, started = site.host(node), site.started_at()
    site.must("node1", "crm_resource", "--ban", "-r", node, "-N", host)
    site.wait(lambda: site.host(node) != host, "the hand-over")
    site.heal()
    site.must("node1", "crm_resource", "--clear", "-r", node)
    expect(site.started_at(), started, "starts of the jobs")
    resource_fails(site, node)


def daemon_dies(site: Site, node: str, role: str) -> None:
    since, host, started = time.time(), site.host(node), site.started_at()

    def process() -> str | None:
        pong = site.backend.ask(host, role, "<ping/>")
        return None if pong is None else pong.get("pid")

    first = process()
    site.script(host, f"kill -KILL {first}")
    site.wait(lambda: process() not in (None, first), f"the next {role}")
    site.heal()
    expect(site.started_at(), started, "starts of the jobs")
    resource_fails(site, node)
    expect(site.fenced(since), [], "fenced")


def executor_dies(site: Site, node: str) -> None:
    daemon_dies(site, node, "executor")


def controller_dies(site: Site, node: str) -> None:
    daemon_dies(site, node, "controller")


def lose(site: Site, node: str, verb: str) -> None:
    since = time.time()
    lab(verb, node)
    site.wait(lambda: bool(site.fenced(since)), f"the fencing of {node}")
    lab("heal", node)
    site.heal()
    expect(site.fenced(since), [node], "fenced")


def power_fails(site: Site, node: str) -> None:
    lose(site, node, "kill")


def cable_fails(site: Site, node: str) -> None:
    lose(site, node, "cut")


def host_fails(site: Site, node: str) -> None:
    started, host = site.started_at(), site.host(node)
    if host in guest.hosts(site):
        guest.machine_host_fails(site, host)
    else:
        lose(site, host, "kill")
    expect(site.started_at(), started, "starts of the jobs")


def stops_in_order(site: Site, node: str) -> None:
    def connection(role: str) -> None:
        site.must("node1", "crm_resource", "-r", node, "-m", "-p", "target-role", "-v", role)

    since = time.time()
    # pacemaker-remoted 2.1.5 ends without waiting for the cluster.
    if node != "node6" and release(site) == "Pacemaker 2.1.5":
        connection("Stopped")
        site.settle()
    expect(lab("stop", node).returncode, 0, "status of the stop")
    expect(node in site.runs(node), False, "the job on a stopped node")
    lab("start", node)
    connection("Started")
    site.heal()
    expect(site.fenced(since), [], "fenced")


def fails_while_empty(site: Site, node: str) -> None:
    """A node without resources is marked and not fenced."""
    since = time.time()
    site.must("node1", "systole", "node", "standby", node)
    site.settle()
    lab("kill", node)
    site.wait(lambda: site.state(node).get("node_fenced", "0") != "0", "the mark")
    lab("on", node)
    site.must("node1", "systole", "node", "unstandby", node)
    site.heal()
    expect(site.fenced(since), [], "fenced")


ALL = (resource_fails, connection_moves, executor_dies, controller_dies, power_fails, cable_fails,
       host_fails, stops_in_order, fails_while_empty)
