"""pcs and crm on nodes that have no Pacemaker."""
from harness.waiting import Failure
from neighbourhood.site import REPLACE_PACEMAKER, Site


def pcs_alone(site: Site) -> None:
    """From clean nodes to a fenced service, and through the life of a cluster."""
    spare = site.machines[2]
    site.use(site.machines[:2])
    site.authorise(site.machines)
    site.set_up_by_pcs()
    site.add_devices_by_pcs(site.machines)
    site.add_web_by_pcs()
    site.each("test ! -e /etc/systole/systole.xml")

    with site.load("pcs cluster node add", allowed_outage=0):
        site.run(f"pcs cluster node add {site.for_pcs(spare)} --start --enable --wait=120")
        site.use(site.machines)
        site.settle()
    lost = site.place("server")
    site.lose(lost)
    site.serves()
    lost.await_boot()
    site.settle()
    site.until("pcs status pcsd")
    site.run(f"pcs cluster node remove {spare.name}")
    site.use(site.machines[:2])
    site.serves()
    site.run(f"! pcs status nodes | grep {spare.name}")

    site.run("pcs config backup saved; pcs cluster destroy --all")
    site.set_up_by_pcs("other")
    site.expect("pcs status", "Cluster name: other", "0 resource instances configured")
    site.each("grep -l nginx /var/lib/systole/cib/before-*.xml; ! pgrep nginx &&"
              "grep 'was deleted while the node was stopped' /var/log/systole/core.log")

    site.run("pcs cluster stop --all; pcs config restore saved.tar.bz2 --request-timeout=200;"
             "pcs cluster start --all --wait=120")
    site.serves()
    site.expect("pcs status; pcs property set batch-limit=7", "Cluster name: shop")
    if site.backend.power_cuts() != 1:
        raise Failure("a node was fenced for nothing")


def replacement(site: Site) -> None:
    """After a takeover Pacemaker is removed, one node at a time. Its prerm stops the node."""
    site.start("corosync pacemaker")
    site.hand_over("go", "cat /run/nginx.pid 2>&1 || true")
    site.run("pcs resource disable power-node1 --wait; pcs resource enable power-node1 --wait")
    with site.load("Pacemaker's packages are replaced", allowed_outage=30):
        for node in site.nodes:
            node.run(f"{REPLACE_PACEMAKER}; systemctl start systole")
            site.settle()
            node.run("dpkg --purge pacemaker pacemaker-cli-utils; systemctl is-enabled pacemaker")
    site.each("dpkg -s pcs crmsh booth-pacemaker resource-agents-paf pacemaker-resource-agents"
              " | grep -c 'install ok installed' | grep -x 5")
    site.run("crm configure primitive extra ocf:pacemaker:Dummy op monitor interval=10s")
    site.until("crm status | grep 'extra.*Started'")
    site.nodes[1].run("crm cluster stop; ! systemctl is-active systole && crm cluster start")
    site.settle()
    site.expect("pcs status; ! systole takeover --back", "extra", "Pacemaker is not installed")
