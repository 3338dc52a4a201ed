"""The pieces of work of lab/trials/routine. Each begins and ends with a healthy cluster."""
from collections.abc import Callable

from harness.debian import Node
from harness.waiting import Failure
from harness.web_cluster import INSTALL, primitive
from machines.shop import LEDGER, WEB_GROUP, Shop

STEPS: dict[str, Callable[[Shop], None]] = {}
RECONFIGURE = "dpkg-reconfigure --frontend=noninteractive"  # runs the scripts of an upgrade
BY_HAND = "OCF_RESOURCE_INSTANCE=solo /usr/lib/ocf/resource.d/lab/Ledger"
EMBEDDED = ("<systole cluster='alone' node='node3'><engine type='jgroups' expected-votes='1'"
            " key-file='cluster.key'><member node='node3' id='1' address='127.0.0.1' port='7801'/>"
            "</engine></systole>")


def step(function: Callable[[Shop], None]) -> Callable[[Shop], None]:
    STEPS[function.__name__.replace("_", "-")] = function
    return function


def leave(shop: Shop, command: str, back: str = "true") -> None:
    """Runs a command that takes the web server's node out, and one that brings the node back."""
    node = shop.holder("server")
    with shop.work(command, shop.moved_from(node)):
        before = len(shop.ledger())
        if command in ("systemctl reboot", "systemctl poweroff"):
            node.power_cycle(command)
        else:
            node.run(command, seconds=90)
        if not any(entry[1:] == ("server", "stop", node.name) for entry in shop.ledger()[before:]):
            raise Failure(f"`{command}` has not stopped the web server on {node.name}")
        if node not in shop.nodes:
            await_remote(shop, node, before)
        node.run(back)


def await_remote(shop: Shop, far: Node, since: int) -> None:
    """The group has to run elsewhere until a remote node is back. Attempts to connect may fail."""
    shop.until(f"crm_resource --locate -r app | grep {far.name}")
    shop.run(f"crm_resource --wait; systole resource cleanup {far.name}")
    if not any(entry[1:3] == ("app", "start") and entry.node != far.name
               for entry in shop.ledger()[since:]):
        raise Failure(f"the group has waited for {far.name}")


def undisturbed(shop: Shop, node: Node, command: str, what: str = "") -> None:
    """Runs a command that must change no resource. Two monitors of the unit fall into the time."""
    with shop.work(what or command):
        node.run(f"{command}; sleep 5")


@step
def stop(shop: Shop) -> None:
    leave(shop, "systole cluster stop", "systole cluster start")
    leave(shop, "pcs cluster stop --force", "pcs cluster start")
    leave(shop, "systemctl restart systole")


@step
def corosync(shop: Shop) -> None:
    leave(shop, "systemctl restart corosync")
    leave(shop, "systemctl stop corosync", "systemctl start systole")
    leave(shop, f"{RECONFIGURE} corosync")


@step
def shutdown(shop: Shop) -> None:
    leave(shop, "systemctl reboot")
    leave(shop, "systemctl poweroff")


@step
def dbus(shop: Shop) -> None:
    for command in ("systemctl restart dbus", "systemctl stop dbus.service",
                    f"{RECONFIGURE} dbus", "systemctl daemon-reexec"):
        undisturbed(shop, shop.holder("server"), command)
    leave(shop, "systemctl stop dbus.socket dbus.service", "systemctl start systole")


@step
def package(shop: Shop) -> None:
    undisturbed(shop, shop.holder("server"), f"{INSTALL} --reinstall ./new.deb")
    leave(shop, "systemctl restart systole")


@step
def secret(shop: Shop) -> None:
    other = shop.other(shop.holder("app"))
    with shop.work("cibsecret set and stash", ["app"]):
        other.run("cibsecret delete app token; crm_resource --wait; cibsecret set app token second")
        for node in shop.nodes:
            other.run(f"cibsecret stash power-{node.name} password")
    shop.expect("systole fence-test --all", "can be fenced")


@step
def maintenance(shop: Shop) -> None:
    """The manager is stopped, and a service is moved by hand."""
    with shop.work("a service of its own", ["solo"]):
        shop.create(primitive("solo", LEDGER))
    source = shop.holder("solo")
    target = shop.other(source)
    with shop.work("a move by hand in maintenance", ["solo"]):
        shop.run("crm_attribute -n maintenance-mode -v true; crm_resource --wait")
        target.run("systemctl stop systole")
        source.run(f"{BY_HAND} stop")
        target.run(f"{BY_HAND} start; systemctl start systole")
        shop.settle()
        shop.run("crm_attribute -n maintenance-mode -D")


@step
def unmanaged(shop: Shop) -> None:
    for begin, end in (("-t rsc_defaults -n is-managed -v false", "-t rsc_defaults -n is-managed"),
                       ("-n maintenance-mode -v true", "-n maintenance-mode")):
        with shop.work(f"a restart of the primary's manager after crm_attribute {begin}"):
            shop.run(f"crm_attribute {begin}; crm_resource --wait")
            shop.holder("db").run("systemctl restart systole")
            shop.settle()
            shop.run(f"crm_attribute {end} -D")


@step
def cleanup(shop: Shop) -> None:
    """A start fails on all nodes. The reason is found, and the clean-up of the group lasts."""
    with shop.work("a failed start and its clean-up", WEB_GROUP):
        shop.each("touch /run/ledger-refuses")
        shop.run("systole resource stop app; crm_resource --wait;"
                 "systole resource start app; crm_resource --wait")
        shop.expect("systole status", "the volume is locked")
        shop.expect("systole why app", "the volume is locked")
        shop.each("grep -q 'the volume is locked' /var/log/systole/*.log; rm /run/ledger-refuses")
        shop.run("systole resource cleanup web")
    leave(shop, "systemctl restart systole")
    shop.run("! cibadmin -Q -o status | grep fail-count")


@step
def handover(shop: Shop) -> None:
    """The nodes that stay take changes."""
    node = shop.holder("server")
    with shop.work("a change while a node is stopped", shop.moved_from(node)):
        node.run("systole cluster stop")
        shop.other(node).run("crm_attribute -t rsc_defaults -n migration-threshold -v 7")
        node.run("systole cluster start")
    node.run("crm_attribute -t rsc_defaults -n migration-threshold -G -q | grep -x 7")


@step
def shadow(shop: Shop) -> None:
    undisturbed(shop, shop.nodes[0], "crm_shadow --create x --batch --force; export CIB_shadow=x;"
                "systole resource stop web; systole node standby; crm_shadow --diff | grep Stopped",
                "changes of a shadow copy")


@step
def remote(shop: Shop) -> None:
    """The spare machine joins as a remote node, and runs the group."""
    if len(shop.nodes) == len(shop.machines):
        return
    far = shop.machines[-1]
    address, switch = shop.address(far)
    key = "install -D -m 600 <(printf %0256d 2) /etc/pacemaker/authkey"
    shop.each(key)
    far.run(f"{key}; echo \"<systole cluster='shop' node='{far.name}'><engine type='remote'"
            " address='0.0.0.0'/><agents ocf='/usr/lib/ocf'/></systole>\""
            " >/etc/systole/systole.xml; systemctl enable --now systole-remote")
    with shop.work("a remote node", WEB_GROUP):
        shop.create(f"<rsc_location id='ban' rsc='db-clone' node='{far.name}' score='-INFINITY'/>",
                    "constraints")
        shop.create_device(far.name, switch)
        shop.create(primitive(far.name, "ocf:pacemaker:remote", server=address))
        shop.run(f"systole resource move web {far.name}")
    for command in ("systemctl restart systole-remote", "systemctl reboot"):
        if shop.holder("server") is not far:
            raise Failure("the web server is not on the remote node")
        leave(shop, command)
    with shop.work("the remote node's end", WEB_GROUP):
        shop.run(f"systole resource clear web; systole resource stop {far.name};"
                 "crm_resource --wait; cibadmin --delete -X '<rsc_location id=\"ban\"/>';"
                 f"crm_resource --delete -r {far.name} -t primitive; crm_resource --wait;"
                 f"crm_node --remove {far.name} --force")
    far.run("systemctl disable --now systole-remote")


@step
def embedded(shop: Shop) -> None:
    """The spare machine runs the embedded engine, which has nothing to do with Corosync."""
    if len(shop.nodes) == len(shop.machines):
        return
    shop.write_nodes(shop.machines[-1:])
    shop.machines[-1].run(
        f"cd /etc/systole; echo \"{EMBEDDED}\" >systole.xml;"
        "install -m 600 <(printf %064d 3) cluster.key;"
        "systemctl start systole; before=$(systemctl show -P InvocationID systole);"
        "[ $(systemctl is-active corosync) = inactive ]; systemctl restart corosync;"
        "systemctl stop corosync; systemctl is-active systole;"
        "[ $(systemctl show -P InvocationID systole) = $before ]; systemctl stop systole")


@step
def replace(shop: Shop) -> None:
    """The spare machine replaces the second node, and gets its id. Corosync only reloads."""
    if len(shop.nodes) == len(shop.machines):
        return
    first, old, new = shop.machines
    with shop.work("a node is removed", shop.moved_from(old)):
        old.run("systole cluster stop; systemctl disable systole corosync")
        shop.nodes = [first]
        shop.write_nodes([first])
        first.run(f"corosync-cfgtool -R; crm_node --remove {old.name} --force")
    with shop.work("a node with the same id is added", [f"db@{new.name}"]):
        new.run("rm -rf /var/lib/systole/*")
        shop.write_nodes([first, new])
        first.run("corosync-cfgtool -R; sleep 6; crm_attribute -t rsc_defaults -n priority -v 1;"
                  f"scp -qpr /var/lib/systole/secrets {new.name}:/var/lib/systole")
        if f"power-{new.name}" not in first.run("crm_resource --list-raw"):
            shop.create_device(new.name, shop.address(new)[1])
        new.run("systole cluster start")
        shop.nodes = [first, new]
    shop.expect("cibadmin -Q -o nodes", f'<node id="2" type="member" uname="{new.name}"')
    handover(shop)
