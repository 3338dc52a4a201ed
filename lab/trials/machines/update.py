"""A rolling update from the last release, and the removal of the package."""
from harness.web_cluster import INSTALL, WebCluster

UPDATE = "systole cluster update --with new.deb"
STEPS = ("node2: copying", "node2: draining", "node2: installing", "node3: returning")
# The web server moves; nginx's agent takes some seconds to stop and to start.
ALLOWED_OUTAGE = 30
NOTHING_LEFT = ("test ! -e /usr/lib/systole; test ! -L /usr/sbin/crm_mon;"
                "test -z \"$(dpkg-divert --list systole; pgrep -f 'Systole[d]')\"")


def run(cluster: WebCluster, rounds: list[bool]) -> None:
    build = cluster.run("dpkg-deb -x new.deb new; cat new/usr/lib/systole/build-id").strip()
    # Beside Pacemaker, the package would leave the commands to it.
    cluster.each("systemctl disable --now pacemaker;"
                 "apt-get remove -y -qq pacemaker pacemaker-cli-utils")
    for kills in rounds:
        cluster.each(f"{INSTALL} ./old.deb")
        cluster.start("systole")
        what = "systole cluster update" + (", killed in each step" if kills else "")
        with cluster.load(what, ALLOWED_OUTAGE):
            for step in STEPS if kills else ():
                cluster.interrupt(UPDATE, step)
            cluster.run(UPDATE, seconds=900)
        cluster.each(f"grep -qF {build} /var/log/systole/core.log;"
                     f"test -s /usr/lib/systole/archive/tools.{build}.aot")
        cluster.expect("crm_mon -1", "Online: [ node1 node2 node3 ]", "nginx): Started")
        if kills:
            kill_beside_new_daemons(cluster)
        cluster.expect("systole node drain node3; ssh node3 systole node stop;"
                       "! systole node drain node2", "node3 is drained", "would have no quorum")
        cluster.each(f"dpkg --remove systole; {NOTHING_LEFT}; test -d /var/lib/systole/cib;"
                     "dpkg --purge systole; test ! -e /var/lib/systole; test ! -e /etc/systole")


def kill_beside_new_daemons(cluster: WebCluster) -> None:
    """The standby of a killed update ends without a further command."""
    cluster.run("systole node attribute node2 systole-update=")
    cluster.interrupt(UPDATE, "node2: returning")
    cluster.run("systole cib log | grep 'by a running command'")
    cluster.until("crm_mon -1 | grep -F 'Online: [ node1 node2 node3 ]'")
