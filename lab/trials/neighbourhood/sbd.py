"""Takeovers of clusters that fence by SBD. The unchanged daemon resets a node's namespaces."""
import os
import re
import threading
from contextlib import ExitStack

from harness.commands import call
from harness.debian import Node
from harness.pipes import watch_pipe
from harness.waiting import Failure
from harness.web_cluster import WEB, primitive
from neighbourhood.site import Site

# The daemon stays in its node's cgroup, and gets no real-time priority on this machine.
SETTINGS = "SBD_MOVE_TO_ROOT_CGROUP=no\nSBD_SYNC_RESOURCE_STARTUP=yes\nSBD_PACEMAKER=yes\n"
DATA = "/var/lib/postgresql/15/main"
CONFIGURATION = "/etc/postgresql/15/main"
TRACES = f"head -n 1 /run/nginx.pid /run/sbd.pid {DATA}/postmaster.pid 2>&1 || true"
REPLICATION = f"""
echo "listen_addresses = '*'
wal_keep_size = 128MB
primary_conninfo = 'host={WEB} user=postgres application_name=$(uname -n)'" \\
  >{CONFIGURATION}/conf.d/paf.conf
echo "host replication postgres {WEB}/32 reject
host replication postgres $(uname -n) reject
host all,replication postgres samenet trust" >>{CONFIGURATION}/pg_hba.conf
echo 'd /run/postgresql 2775 postgres postgres' >/etc/tmpfiles.d/paf.conf
"""
WATCHDOG_SECONDS = 15


def sql(statement: str) -> str:
    return f"psql -XAtq -h {WEB} -U postgres -c '{statement}'"


def configure_sbd(node: Node, settings: str) -> None:
    (node.tree / "etc/default/sbd").write_text(SETTINGS + settings, encoding="utf-8")
    node.run("systemctl enable sbd")


def share_disk(site: Site, cleanup: ExitStack) -> None:
    image = site.nodes[0].tree.parent / "sbd.image"
    image.write_bytes(bytes(4 << 20))
    loop = call("losetup", "--find", "--show", str(image)).strip()
    cleanup.callback(call, "losetup", "--detach", loop)
    device = os.stat(loop).st_rdev
    make = f"mknod /dev/shared b {os.major(device)} {os.minor(device)}"
    site.each(f"{make}; mkdir /etc/systemd/system/sbd.service.d; printf '[Service]\\n"
              f"ExecStartPre=-{make}' >/etc/systemd/system/sbd.service.d/disk.conf")
    site.run("sbd -d /dev/shared -1 10 -4 20 create")
    for node in site.nodes:
        configure_sbd(node, "SBD_DEVICE=/dev/shared\nSBD_WATCHDOG_DEV=/dev/null\nSBD_OPTS=-R\n")


def add_database(site: Site) -> None:
    """Both nodes have the data that the package has made; the second follows the first."""
    site.each(REPLICATION)
    site.run("pg_ctlcluster 15 main start; pg_ctlcluster 15 main stop;"
             f"cp -a {DATA} {DATA}.backup;"
             f"install -o postgres /dev/null {DATA}.backup/standby.signal")
    site.nodes[1].run(f"rm -r {DATA}; ssh node1 tar -c {DATA} | tar -xC /;"
                      f"install -o postgres /dev/null {DATA}/standby.signal")
    promoted = "<op id='db-promoted' name='monitor' interval='9s' timeout='60s' role='Promoted'/>"
    site.run("crm_attribute -t op_defaults -n timeout -v 90s")
    site.create("<clone id='db-clone'><meta_attributes id='db-meta'>"
                "<nvpair id='db-promotable' name='promotable' value='true'/>"
                "<nvpair id='db-notify' name='notify' value='true'/></meta_attributes>"
                + primitive("db", "ocf:heartbeat:pgsqlms", promoted, pgdata=CONFIGURATION,
                            datadir=DATA, bindir="/usr/lib/postgresql/15/bin",
                            pghost="/run/postgresql").replace(
                                "interval='10s'", "interval='10s' role='Unpromoted'") + "</clone>")
    site.create_web()
    site.create("<rsc_colocation id='with' rsc='web' with-rsc='db-clone' with-rsc-role='Promoted'"
                " score='INFINITY'/>", "constraints")
    site.until(sql("SELECT state FROM pg_stat_replication") + " | grep streaming")
    site.until("cibadmin -Q -o nodes | grep 'master-db.*\"1000\"'")
    site.run(sql("CREATE TABLE writes AS SELECT 1 AS number"))
    site.settle()


def lose_by(site: Site, node: Node, device: str) -> None:
    """Only one of the two agents is enabled. A reset leaves a node of the lab off."""
    for name in ("plugin", "agent"):
        role = "Started" if name == device else "Stopped"
        site.run(f"crm_resource -r {name} --meta -p target-role -v {role}; crm_resource --wait")
    site.run("stonith_admin --history '*' --cleanup")
    site.lose(node)
    site.until(f"stonith_admin --history {node.name} | grep successful")
    site.until(sql("INSERT INTO writes VALUES (2)"))
    site.serves()
    written = site.run(sql("SELECT 1, count(*) FROM writes")).strip()
    # PAF cannot stop a crashed primary, so an administrator restores it before it returns.
    call("sh", "-ec", 'rm -r "$0"; cp -a "$0.backup" "$0"', f"{node.tree}{DATA}")
    node.power("on")
    site.settle()
    site.until(sql("SELECT state FROM pg_stat_replication") + " | grep streaming")
    site.expect(sql("SELECT min(number), count(*) FROM writes"), written)


def with_disk(site: Site) -> None:
    """Two nodes with PAF. The second wins a race, since its fencing is delayed."""
    with ExitStack() as cleanup:
        share_disk(site, cleanup)
        site.form("corosync pacemaker", devices=False)
        site.run("crm_attribute -n stonith-timeout -v 60s")
        delay = {"pcmk_delay_base": "node2:15s"}
        site.create(primitive("plugin", "stonith:external/sbd", monitor="1h", **delay))
        site.create(primitive("agent", "stonith:fence_sbd", monitor="1h", devices="/dev/shared",
                              **delay))
        add_database(site)
        site.run("crm_resource -r agent -p pcmk_reboot_timeout -v 20s; crm_resource --wait")
        site.expect("! systole takeover --check", "problem: node2: msgwait of /dev/shared is 20 s")
        site.run("crm_resource -r agent -d pcmk_reboot_timeout; crm_resource --wait")
        site.expect("systole takeover --check", "SBD will reset this node if it loses its disk")
        site.hand_over("go", TRACES)
        lose_by(site, site.nodes[0], "plugin")
        lose_by(site, site.nodes[0], "agent")
        site.hand_over("back", TRACES)


def follow_steps(site: Site, advice: str) -> None:
    """Runs the commands that `systole takeover --check` has printed."""
    steps = re.findall(r"(?m)^\d\. On (one|each) node:\n((?: {5}.*\n)+)", advice)
    if len(steps) != 3:
        raise Failure(f"the check does not print three steps:\n{advice}")
    for where, commands in steps:
        for node in site.nodes if where == "each" else site.nodes[:1]:
            node.run(commands, seconds=600)


def without_disks(site: Site) -> None:
    """A pipe stands in for each watchdog, first SBD's and then Systole's."""
    for node in site.nodes:
        pipe = node.tree / "srv/watchdog"
        os.mkfifo(pipe)
        threading.Thread(target=watch_pipe, daemon=True, args=(
            pipe, WATCHDOG_SECONDS, lambda: None, lambda node=node: node.power("off"))).start()
        configure_sbd(node, f"SBD_WATCHDOG_DEV=/srv/watchdog\nSBD_OPTS='-R -T'\n"
                            f"SBD_WATCHDOG_TIMEOUT={WATCHDOG_SECONDS}\n")
    site.form("corosync pacemaker", devices=False)
    site.run(f"crm_attribute -n stonith-watchdog-timeout -v {2 * WATCHDOG_SECONDS}s")
    site.create_web()
    site.serves()
    site.settle()
    server = site.each("cat /run/nginx.pid 2>&1 || true")
    with site.load("the steps from SBD to Systole's watchdog", allowed_outage=0):
        follow_steps(site, site.run("! systole takeover --check"))
        site.settle()
    if server != site.each("cat /run/nginx.pid 2>&1 || true"):
        raise Failure("the web server was restarted")
    lost = site.place("server")
    lost.run("pkill -STOP -x corosync")  # otherwise it would stop its resources in time
    site.lose(lost)
    site.serves()
    lost.power("on")
    site.settle()
    lost.run("! systemctl is-active sbd")
