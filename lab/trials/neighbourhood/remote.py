"""A takeover of a cluster that pcs has made, with Linux-HA's plugin for IPMI, a quorum device, a
remote node, a guest and a bundle."""
from harness.debian import Node
from harness.waiting import Failure
from harness.web_cluster import INSTALL, primitive
from neighbourhood.arbiters import add_quorum_device
from neighbourhood.site import Site

TRACES = ("cat /run/nginx.pid 2>&1 || true; find /run -name 'Dummy-*' -printf '%p %i\\n';"
          "for box in $(podman ps -q); do podman exec $box stat -c %i /run/inner; echo $box; done")
# The image has little more than pacemaker-remoted. The bundle gives it the node's /usr.
CONTAINERS = """
mkdir -p /etc/containers
printf '%s\\n' '[storage]' 'driver="vfs"' 'graphroot="/var/lib/containers/storage"' \\
  'runroot="/run/containers/storage"' >/etc/containers/storage.conf
printf '%s\\n' '[containers]' 'cgroups="disabled"' 'log_driver="k8s-file"' \\
  'default_ulimits=["nofile=1024:1024", "nproc=1024:1024"]' '[engine]' 'runtime="crun"' \\
  'cgroup_manager="cgroupfs"' 'events_logger="none"' >/etc/containers/containers.conf
dpkg-deb -x pacemaker-remote_*.deb remoted
mkdir -p box/{etc/pacemaker,etc/libqb,usr,run/crm,var/log,tmp}
touch box/etc/libqb/force-filesystem-sockets # abstract ones would be those of the node
ln -s usr/{bin,sbin,lib,lib64} box/
ln -s ../run box/var/run
cp /etc/{passwd,group} box/etc/
cp remoted/usr/sbin/pacemaker-remoted box/
tar -C box -c . | podman import --quiet - localhost/replica:latest
"""
BUNDLE = ("<bundle id='box'><podman image='localhost/replica:latest' replicas='2' network='host'"
          " run-command='/pacemaker-remoted'/><network control-port='3122'/><storage>"
          "<storage-mapping id='usr' source-dir='/usr' target-dir='/usr' options='ro'/></storage>"
          + primitive("inner", "ocf:pacemaker:Dummy", state="/run/inner") + "</bundle>")


def locate(site: Site, resource: str, node: str, score: str) -> None:
    never = " resource-discovery='never'" if score == "-INFINITY" else ""
    site.create(f"<rsc_location id='{resource}-on-{node}' rsc='{resource}' node='{node}'"
                f" score='{score}'{never}/>", "constraints")


def add_remote_nodes(site: Site, far: Node, guest: Node) -> None:
    """The guest's machine is always on; a dummy resource stands in for it."""
    for node in (far, guest):
        node.run(f"{INSTALL} -o APT::Sandbox::User=root ./pacemaker-remote_*.deb;"
                 "systemctl stop pacemaker_remote;"
                 "scp -q node1:/etc/pacemaker/authkey /etc/pacemaker/;"
                 "systemctl enable --now pacemaker_remote")
    site.each(CONTAINERS)
    site.run("crm_attribute -n maintenance-mode -v true")
    site.create(primitive(far.name, "ocf:pacemaker:remote", monitor="5s"))
    site.create(primitive("machine", "ocf:pacemaker:Dummy"))
    site.run(f"crm_resource -r machine --meta -p remote-node -v {guest.name}")
    site.create(primitive("job", "ocf:pacemaker:Dummy"))
    site.create(BUNDLE)
    site.create_web()
    for node in (far, guest):
        locate(site, "box", node.name, "-INFINITY")
    locate(site, "machine", far.name, "-INFINITY")
    locate(site, "job", guest.name, "1000")
    locate(site, "web", far.name, "1000")
    locate(site, "web", guest.name, "-INFINITY")
    site.run("crm_attribute -n maintenance-mode -v false")


def expect_everything(site: Site, far: Node, guest: Node) -> None:
    site.until(f"crm_resource --locate -r server | grep {far.name}"
               f" && crm_resource --locate -r job | grep {guest.name}"
               " && crm_mon -1 | grep -c 'box-[01].*Started' | grep -x 2")
    site.settle()
    site.expect("corosync-quorumtool", "Quorate Qdevice", "Total votes: 5")


def run(site: Site) -> None:
    far, guest = site.machines[3:]
    site.use(site.machines[:3])
    site.authorise([*site.nodes, guest])
    site.set_up_by_pcs()
    add_quorum_device(site, guest, "lms")
    site.run("crm_attribute -t rsc_defaults -n resource-stickiness -v 100;"
             "crm_attribute -t op_defaults -n timeout -v 60s")
    for node in (*site.nodes, far):
        site.create(primitive(f"power-{node.name}", "stonith:external/ipmi", monitor="1h",
                              hostname=node.name, ipaddr=site.address(node)[1], userid="admin",
                              passwd="open-sesame"))
    add_remote_nodes(site, far, guest)
    expect_everything(site, far, guest)
    site.run(f"attrd_updater -N {far.name} -n color -U blue")

    site.nodes[1].run("chmod o+r /etc/pacemaker/authkey")
    site.expect("! systole takeover --check", "problem: node2: remote nodes can't be reached")
    site.nodes[1].run("chmod o-r /etc/pacemaker/authkey")
    site.hand_over("go", TRACES)
    for node, resource in ((far, "server"), (guest, "job")):
        site.expect(f"cibadmin -Q --xpath \"//holder[@id='{node.name}']\"", f'id="{resource}"')
    site.expect(f"attrd_updater -Q -N {far.name} -n color", "blue")

    host, cuts = site.place(far.name), site.backend.power_cuts()
    server = far.run("cat /run/nginx.pid")
    site.lose(host)
    site.until(f"stonith_admin --history {host.name} | grep successful")
    host.await_boot()
    expect_everything(site, far, guest)
    if site.backend.power_cuts() != cuts + 1 or far.run("cat /run/nginx.pid") != server:
        raise Failure("the loss of the connection's host has disturbed another node")
    site.run("crm_resource --cleanup; crm_resource --wait")
    site.hand_over("back", TRACES)
    site.expect(f"attrd_updater -Q -N {far.name} -n color", "blue")
