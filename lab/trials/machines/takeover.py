"""From Debian's Pacemaker to Systole and back. No request fails and no resource restarts."""
from harness.waiting import Failure
from harness.web_cluster import INSTALL, WebCluster, primitive

STEPS = ("freeze", "stop", "prepare", "start", "load", "compare", "thaw")
# It changes with each start, stop, promotion and demotion.
TRACES = ("cat /run/nginx.pid 2>&1 || true; systemctl show -P MainPID worker;"
          "find /run -name 'Dummy-*' -printf '%p %i\\n' -o -name 'Stateful-*' -printf '%p %T@\\n'")
KILL_CORE = "kill -9 $(cut -d' ' -f1 /run/systole/controller.sock.lock)"


def configure(cluster: WebCluster) -> None:
    """Resources that depend on all that has to be carried over."""
    cluster.each("printf '[Service]\\nExecStart=sleep infinity' "
                 ">/etc/systemd/system/worker.service; systemctl daemon-reload")
    cluster.create(primitive("worker", "systemd:worker"))
    promoted = "<op id='data-promoted' name='monitor' interval='9s' role='Promoted'/>"
    cluster.create("<clone id='replicas'><meta_attributes id='roles'>"
                   "<nvpair id='promotable' name='promotable' value='true'/></meta_attributes>"
                   + primitive("data", "ocf:pacemaker:Stateful", promoted) + "</clone>")
    cluster.create(primitive("site", "ocf:pacemaker:Dummy"))
    cluster.run("crm_ticket -t here --grant --force; cibsecret set site passwd swordfish")
    cluster.create("<rsc_ticket id='at-site' rsc='site' ticket='here'/>", "constraints")
    cluster.until("crm_resource --wait && crm_mon -1 | grep ' Promoted:'")
    # A fail count is cleared when the parameters of its resource change, so it comes last.
    cluster.run("attrd_updater -N node2 -n color -U 'dark blue';"
                "attrd_updater -N node3 -n 'fail-count-site#monitor_10000' -U 2")
    cluster.until("crm_failcount -G -r site -N node3 | grep value=2")
    expect_state(cluster)


def expect_state(cluster: WebCluster) -> None:
    cluster.expect("crm_ticket -t here -G granted; attrd_updater -Q -N node2 -n color;"
                   "crm_failcount -G -r site -N node3; cibsecret get site passwd",
                   "true", "dark blue", "value=2", "swordfish")


def hand_over(cluster: WebCluster, direction: str, kills: bool) -> None:
    command = f"systole takeover --{direction}"
    before = cluster.each(TRACES)
    with cluster.load(command + (", killed in each step" if kills else ""), allowed_outage=0):
        for step in STEPS if kills else ():
            cluster.interrupt(command, f"step: {step}")
            if direction == "go" and step in ("load", "compare"):
                cluster.nodes[1].run(KILL_CORE)
        cluster.run(command)
    if (after := cluster.each(TRACES)) != before:
        raise Failure(f"a resource was restarted:\n{before}\n{after}")
    cluster.expect("crm_mon --version", "Written by" if direction == "back" else "(systole ")
    cluster.expect("crm_attribute -G -n maintenance-mode", "value=false")
    expect_state(cluster)


def expect_refusal_without_agent(cluster: WebCluster) -> None:
    """Systole is told to look for fence agents in an empty folder."""
    cluster.each("printf %s '<systole cluster=\"c\" node=\"'$(uname -n)'\">"
                 "<engine type=\"corosync\"/><agents ocf=\"/usr/lib/ocf\" fence=\"/srv\"/>"
                 "</systole>' >/etc/systole/systole.xml")
    cluster.expect("! systole takeover --check", "problem: ", "install it on this node")
    cluster.each("rm /etc/systole/systole.xml")


def daily_commands(cluster: WebCluster) -> None:
    """What needs real nodes: ssh, systemd and its journal."""
    cluster.run("crm_resource --fail -r worker; crm_resource --wait")
    cluster.expect("systole timeline", "plans: Recover worker", "worker_start_0", "@node3")
    cluster.run("crm_resource --cleanup -r worker; crm_resource --wait")
    cluster.expect("rm -f r.tar.bz2; crm_report -f 1h r; python3 -m tarfile -e r.tar.bz2;"
                   "ls r/node3; ! grep -r -e open-sesame -e swordfish r", "cib.xml ", "systole.log")
    cluster.nodes[2].run("systemctl enable nginx; echo other >>/etc/corosync/authkey")
    cluster.expect("! systole cluster check", "(unit-enabled, node3;", "(key-differs, cluster;")
    cluster.nodes[2].run("systemctl disable nginx; cp key /etc/corosync/authkey")
    cluster.run("systole cluster check >/var/log/check.txt; systemctl start systole-metrics")
    cluster.until("journalctl -u systole-metrics | grep serving")
    cluster.expect("python3 -c 'import urllib.request as web;"
                   "print(web.urlopen(\"http://127.0.0.1:9664/metrics\").read().decode())'",
                   'systole_resource_available{resource="web"} 1', "corosync_ring_errors 0",
                   'member_votes{local="false",node="node2",node_id="2"} 1')
    cluster.expect("systemctl status systole; journalctl -t systole", "all daemons answer",
                   "controller@node1: view")


def run(cluster: WebCluster, rounds: list[bool]) -> None:
    cluster.each(f"{INSTALL} ./new.deb")
    cluster.start("pacemaker")
    cluster.each("rm /etc/systole/systole.xml")
    configure(cluster)
    expect_refusal_without_agent(cluster)
    for kills in rounds:
        cluster.run("systole takeover --check")
        hand_over(cluster, "go", kills)
        daily_commands(cluster)
        hand_over(cluster, "back", kills)
    cluster.each("systemctl disable --now pacemaker; dpkg --purge systole")
    changed = cluster.run("dpkg --verify pacemaker pacemaker-cli-utils pacemaker-common")
    if changed:
        raise Failure(f"Pacemaker's files are not as they were:\n{changed}")
