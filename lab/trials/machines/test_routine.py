"""An administrator's routine work on clean Debian nodes, while a client uses their web server.

Each step begins and ends with a healthy cluster. It fails if a node is fenced, if a resource runs
twice, or if one is restarted without a reason. By default all steps run, with two and with three
nodes. With two, the third machine is a remote node in the last steps.
"""
from argparse import ArgumentParser, Namespace
from pathlib import Path

import pytest

from harness.debian import Machines, Node
from harness.machines import memory_disk, table
from harness.plugin import options_of, use
from harness.software import debian_archive, make_packages
from harness.waiting import Failure
from harness.web_cluster import INSTALL, primitive
from machines.console_unit import start_console
from machines.shop import LEDGER, NEEDED, UNWANTED, WEB_GROUP, Shop, install_shop

RECONFIGURE = "dpkg-reconfigure --frontend=noninteractive"  # runs the scripts of an upgrade
BY_HAND = "OCF_RESOURCE_INSTANCE=solo /usr/lib/ocf/resource.d/lab/Ledger"
EMBEDDED = ("<systole cluster='alone' node='node3'><engine type='jgroups' expected-votes='1'"
            " key-file='cluster.key'><member node='node3' id='1' address='127.0.0.1' port='7801'/>"
            "</engine></systole>")

pytestmark = pytest.mark.steps


def add_options(parser: ArgumentParser) -> None:
    parser.add_argument("--nodes", type=int, choices=[2, 3], action="append")
    parser.add_argument("--package", type=Path)


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    sizes = options_of(metafunc.module, metafunc.config).nodes or [2, 3]
    metafunc.parametrize("shop", sizes, indirect=True, scope="module")


@pytest.fixture(scope="module")
def debian(disk: Path, options: Namespace) -> Path:
    return install_shop(debian_archive(NEEDED, disk, UNWANTED),
                        options.package or make_packages(disk)[0], disk)


@pytest.fixture(scope="module")
def shop(request: pytest.FixtureRequest, debian: Path) -> Shop:
    machines = use(request, Machines(table(), use(request, memory_disk())))
    machines.start(debian, [])
    return Shop(machines, request.param)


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


def test_stop(shop: Shop) -> None:
    leave(shop, "systole cluster stop", "systole cluster start")
    leave(shop, "pcs cluster stop --force", "pcs cluster start")
    leave(shop, "systemctl restart systole")


def test_corosync(shop: Shop) -> None:
    leave(shop, "systemctl restart corosync")
    leave(shop, "systemctl stop corosync", "systemctl start systole")
    leave(shop, f"{RECONFIGURE} corosync")


def test_shutdown(shop: Shop) -> None:
    leave(shop, "systemctl reboot")
    leave(shop, "systemctl poweroff")


def test_dbus(shop: Shop) -> None:
    for command in ("systemctl restart dbus", "systemctl stop dbus.service",
                    f"{RECONFIGURE} dbus", "systemctl daemon-reexec"):
        undisturbed(shop, shop.holder("server"), command)
    leave(shop, "systemctl stop dbus.socket dbus.service", "systemctl start systole")


def test_reexec(shop: Shop) -> None:
    """systemd restarts itself during the job of a stop, and during that of a start."""
    drop_in = "/etc/systemd/system/nginx.service.d/reexec.conf"
    command = "sh -c 'systemctl daemon-reexec && echo done >>/run/reexecs'"
    node = shop.holder("server")
    node.run(f"cat >{drop_in} <<X\n[Service]\nExecStartPre={command}\nExecStopPost={command}\nX\n"
             "systemctl daemon-reload")
    with shop.work("systemd restarts during a unit's jobs", WEB_GROUP):
        shop.run("systole resource restart server")
    node.run(f"rm {drop_in}; systemctl daemon-reload; [ $(wc -l </run/reexecs) = 2 ]")


def test_package(shop: Shop) -> None:
    undisturbed(shop, shop.holder("server"), f"{INSTALL} --reinstall ./new.deb")
    leave(shop, "systemctl restart systole")


def test_secret(shop: Shop) -> None:
    other = shop.other(shop.holder("app"))
    with shop.work("cibsecret set and stash", ["app"]):
        other.run("cibsecret delete app token; crm_resource --wait; cibsecret set app token second")
        for node in shop.nodes:
            other.run(f"cibsecret stash power-{node.name} password")
    shop.expect("systole fence-test --all", "can be fenced")


def test_console_secret(shop: Shop) -> None:
    """Under its unit the console reaches the other nodes by ssh, with root's keys."""
    here, there = shop.nodes[:2]
    file = "/var/lib/systole/secrets/app/spare"
    secret = {"resource": "app", "parameter": "spare"}
    with shop.work("secrets in the console", ["app"]):
        console = start_console(here)
        console.act("set-secret", {**secret, "force": True}, value="third")
        there.run(f"grep -qx third {file}; rm {file}; crm_resource --wait")
        console.act("sync-secrets", {})
        there.run(f"grep -qx third {file}")
        console.act("delete-secret", secret)
        there.run(f"test ! -e {file}")
        here.run("systemctl disable --now systole-console")


def test_maintenance(shop: Shop) -> None:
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


def test_unmanaged(shop: Shop) -> None:
    for begin, end in (("-t rsc_defaults -n is-managed -v false", "-t rsc_defaults -n is-managed"),
                       ("-n maintenance-mode -v true", "-n maintenance-mode")):
        with shop.work(f"a restart of the primary's manager after crm_attribute {begin}"):
            shop.run(f"crm_attribute {begin}; crm_resource --wait")
            shop.holder("db").run("systemctl restart systole")
            shop.settle()
            shop.run(f"crm_attribute {end} -D")


def test_cleanup(shop: Shop) -> None:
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


def test_handover(shop: Shop) -> None:
    """The nodes that stay take changes."""
    node = shop.holder("server")
    with shop.work("a change while a node is stopped", shop.moved_from(node)):
        node.run("systole cluster stop")
        shop.other(node).run("crm_attribute -t rsc_defaults -n migration-threshold -v 7")
        node.run("systole cluster start")
    node.run("crm_attribute -t rsc_defaults -n migration-threshold -G -q | grep -x 7")


def test_shadow(shop: Shop) -> None:
    undisturbed(shop, shop.nodes[0], "crm_shadow --create x --batch --force; export CIB_shadow=x;"
                "systole resource stop web; systole node standby; crm_shadow --diff | grep Stopped",
                "changes of a shadow copy")


def test_remote(shop: Shop) -> None:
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


def test_embedded(shop: Shop) -> None:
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


def test_replace(shop: Shop) -> None:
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
    test_handover(shop)
