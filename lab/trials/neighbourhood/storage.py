"""The handlers of DRBD and DLM, with stand-ins for what needs their modules of the kernel."""
import time
from concurrent.futures import ThreadPoolExecutor

from harness.commands import say
from harness.waiting import Failure
from harness.web_cluster import primitive
from neighbourhood.site import Site

TRACES = "cat /run/nginx.pid 2>&1 || true; pgrep dlm_controld; stat -c %Y /run/data"
CONSTRAINT = "cibadmin -Q -o constraints | grep drbd-fence-by-handler"


def add_clone(site: Site, name: str, resource: str, promotable: bool) -> None:
    site.create(f"<clone id='{name}'><meta_attributes id='{name}-meta'>"
                f"<nvpair id='{name}-roles' name='promotable' value='{str(promotable).lower()}'/>"
                f"</meta_attributes>{resource}</clone>")


def fence_peer(site: Site) -> int:
    """Returns the status of the handler, which has to place its constraint."""
    status = int(site.run("./drbd-handler fence node2 disks >>/var/log/drbd.log || echo $?"))
    site.run(CONSTRAINT)
    return status


def unfence_peer(site: Site) -> None:
    site.settle()
    site.run(f"./drbd-handler unfence node2 disks >>/var/log/drbd.log; ! {CONSTRAINT}")
    site.settle()


def drbd_results(site: Site) -> list[int]:
    """With the peer up, stopped and lost. The cluster's commands run on the first node."""
    peer = site.nodes[1]
    results = [fence_peer(site)]
    unfence_peer(site)
    peer.run("systemctl stop pacemaker corosync")
    results.append(fence_peer(site))
    peer.run("systemctl start corosync pacemaker")
    unfence_peer(site)
    site.run("crmadmin --status node2")
    peer.cable("down")
    site.run("! crmadmin --timeout 1s --status node2")
    results.append(fence_peer(site))
    unfence_peer(site)
    return results


def dlm_fences(site: Site) -> None:
    """DLM and the cluster both ask for the fencing. One reboot serves both, until it returns."""
    first, peer = site.nodes
    site.run("crm_resource -r power-node2 -p pcmk_delay_base -v 10s; crm_resource --wait")
    cuts = peer.power_cuts
    request = f"printf 'node=2\\nfail_time={int(time.time())}\\n' | dlm_stonith"
    peer.cable("down")
    site.until("corosync-quorumtool | grep 'Nodes: *1'")
    with ThreadPoolExecutor() as pool:
        fencing = pool.submit(first.run, request)
        site.until("stonith_admin --history node2 --verbose | grep pending")
        # The agent takes a wait without a pending fencing for a failure.
        monitor = "OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/pacemaker/controld monitor"
        first.run(f"DLM_STATE='wait fencing' {monitor}")
        fencing.result()
    if peer.power_cuts == cuts:
        raise Failure("dlm_stonith has succeeded before the fencing")
    site.settle()
    first.run(f"! DLM_STATE='wait fencing' {monitor} && ! dlm_stonith -n 9")
    if peer.power_cuts != cuts + 1:
        raise Failure("the node was fenced twice")
    first.run(request)
    if peer.power_cuts != cuts + 2:
        raise Failure("the old fencing has counted, although the node had returned")
    site.settle()


def run(site: Site) -> None:
    site.each("./dlm-stand-ins")
    site.start("corosync pacemaker")
    site.run("crm_resource -r power-node1 -p pcmk_delay_base -v 30s")
    add_clone(site, "locks", primitive("dlm", "ocf:pacemaker:controld"), promotable=False)
    promoted = "<op id='data-promoted' name='monitor' interval='9s' role='Promoted'/>"
    add_clone(site, "disks", primitive("data", "ocf:pacemaker:Stateful", promoted,
                                       state="/run/data"), promotable=True)
    site.create("<rsc_location id='home' rsc='disks' role='Promoted' node='node1' score='500'/>",
                "constraints")
    site.until("crm_mon -1 | grep ' Promoted: . node1'")
    site.settle()
    site.each("pgrep dlm_controld")
    expected = drbd_results(site)
    site.hand_over("go", TRACES)
    found = drbd_results(site)
    say(f"DRBD's handler with the peer up, stopped and lost: Pacemaker {expected}, Systole {found}")
    if found != expected or not set(found) <= {4, 5, 7}:
        raise Failure("the results of DRBD's handler differ")
    dlm_fences(site)
