"""A third machine decides: between two nodes as a quorum device, or between two sites for booth."""
import time

from harness.commands import call, say
from harness.debian import Node
from harness.waiting import Failure
from harness.web_cluster import primitive
from neighbourhood.site import REPLACE_PACEMAKER, Site, wait

BOOTH = """site = 192.0.2.11
site = 192.0.2.12
arbitrator = 192.0.2.13
ticket = "T"
  expire = 40
  timeout = 3
  retries = 3
"""
# Debian 12's booth needs the library on Linux 6.9 and later; booth-netlink.c says why.
PRELOAD = """
for program in booth boothd; do
  printf '#!/bin/sh\\nLD_PRELOAD=/root/booth-netlink.so exec /usr/sbin/%s "$@"\\n' $program \\
    >/usr/local/sbin/$program
  chmod +x /usr/local/sbin/$program
done
"""


def add_quorum_device(site: Site, arbiter: Node, algorithm: str) -> None:
    arbiter.run("rm -rf /etc/corosync/qnetd/nssdb; pcs qdevice setup model net;"
                "chown -R coroqnetd: /etc/corosync/qnetd; systemctl enable --now corosync-qnetd")
    site.run(f"pcs quorum device add model net host={arbiter.name} algorithm={algorithm}")
    site.until("corosync-quorumtool | grep -c ' A,V,' | grep -x " + str(len(site.nodes)))


def quorum_device(site: Site) -> None:
    arbiter = site.machines[2]
    site.use(site.machines[:2])
    site.authorise(site.machines)
    site.set_up_by_pcs()
    add_quorum_device(site, arbiter, "ffsplit")
    site.add_devices_by_pcs(site.nodes)
    site.add_web_by_pcs()

    with site.load("the arbiter is away", allowed_outage=0):
        arbiter.run("systemctl stop corosync-qnetd")
        site.until("corosync-quorumtool | grep 'Total votes: *2'")
        site.run("pcs property set batch-limit=7")
        arbiter.run("systemctl start corosync-qnetd")
        site.until("corosync-quorumtool | grep 'Total votes: *3'")

    lost = site.place("server")
    site.lose(lost)
    site.serves()
    lost.await_boot()
    site.settle()
    if site.backend.power_cuts() != 1:
        raise Failure("the node without the arbiter's vote has fenced the other one")

    site.nodes[1].run("pcs cluster stop --force")
    site.run("pcs property set batch-limit=8")
    site.serves()
    site.nodes[1].run("pcs cluster start --wait=120")
    site.settle()
    site.nodes[1].run("crm_attribute -G -n batch-limit | grep value=8")


def set_up_site(site: Site, node: Node) -> None:
    """Pacemaker makes the CIB. Systole replaces it while it is stopped, and reads that CIB."""
    site.use([node])
    site.form("corosync pacemaker", devices=False)
    site.run("crm_attribute -n stonith-enabled -v false")
    site.create(primitive("booth", "ocf:pacemaker:booth-site", daemon="/usr/local/sbin/boothd"))
    site.create(primitive("service", "ocf:pacemaker:Dummy", state="/run/service"))
    site.create("<rsc_ticket id='here' rsc='service' ticket='T' loss-policy='stop'/>",
                "constraints")
    site.run(f"crm_resource --wait; systemctl stop pacemaker; {REPLACE_PACEMAKER};"
             "systemctl enable --now pacemaker")
    site.until("crm_resource --locate -r booth | grep 'running on'")
    site.expect("crm_mon --version", "(systole ")


def booth(site: Site) -> None:
    first, second, arbiter = site.machines
    for node in site.machines:
        (node.tree / "etc/booth/booth.conf").write_text(BOOTH, encoding="utf-8")
        call("gcc", "-shared", "-fPIC", "-o", str(node.tree / "root/booth-netlink.so"),
             str(node.tree / "root/booth-netlink.c"))
        node.run(PRELOAD)
    arbiter.run("systemd-run --quiet /usr/local/sbin/boothd daemon -S")
    set_up_site(site, second)
    set_up_site(site, first)

    def holders() -> list[Node]:
        found = [node for node in (second, first)
                 if node.run("test -e /run/service && echo runs || true")]
        if len(found) > 1:
            raise Failure("the service runs at both sites")
        return found

    site.until("booth grant T")
    wait(lambda: holders() == [first], "service at the site with the ticket")
    begun = time.monotonic()
    first.cable("down")
    wait(lambda: holders() == [second], "service at the other site")
    say(f"the other site has taken over after {time.monotonic() - begun:.0f} s")
    first.cable("up")
    site.until("booth list | grep 'leader: 192.0.2.12'")
    site.expect("crm_ticket -t T -G granted", "false")
    second.run("booth revoke T")
    wait(lambda: not holders(), "stop after the ticket was revoked")
