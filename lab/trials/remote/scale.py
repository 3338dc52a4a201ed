"""Many connections at once. All their remote executors run on one node of the lab."""
import os
import time

from harness.namespaces import LAB
from remote.features import count
from remote.site import Site, resource

FIRST_PORT = 4000
IDLE_SECONDS = 30


def usage(site: Site) -> tuple[float, float]:
    """Processor seconds and megabytes of the daemons, per cluster node."""
    seconds = megabytes = 0.0
    for node in site.names:
        for role in ("supervisor", "executor", "controller"):
            pong = site.backend.ask(node, role, "<ping/>")
            assert pong is not None
            folder = site.backend.path(node, f"/proc/{pong.get('pid')}")
            with open(f"{folder}/stat") as stat, open(f"{folder}/smaps_rollup") as memory:
                seconds += sum(map(int, stat.read().split()[13:15])) / os.sysconf("SC_CLK_TCK")
                megabytes += int(memory.read().partition("Pss:")[2].split()[0]) / 1024
    return seconds / len(site.names), megabytes / len(site.names)


def measure(site: Site, nodes: int) -> None:
    # The daemon's own sockets are abstract, so each needs a network namespace, and a way into it.
    ports = range(FIRST_PORT, FIRST_PORT + nodes)
    site.script("node4", f"""for port in {' '.join(map(str, ports))}; do
        setsid unshare --net sh -c 'ip link set lo up
            exec {LAB}/stack/remoted/usr/sbin/pacemaker-remoted' &
        echo $! >/run/remote-$port.pid
        echo "nsenter -t $! -n socat - TCP:127.0.0.1:3121,nodelay" >/run/into-$port
        setsid socat TCP-LISTEN:$port,fork,nodelay EXEC:"sh /run/into-$port",nofork &
    done </dev/null >/dev/null 2>&1""")

    def listening(port: int) -> bool:
        with open(site.backend.path("node4", f"/run/remote-{port}.pid")) as pid:
            folder = site.backend.path("node4", f"/proc/{int(pid.read())}/net")
        with open(f"{folder}/tcp") as old, open(f"{folder}/tcp6") as new:
            return ":0C31 " in old.read() + new.read()

    site.wait(lambda: all(map(listening, ports)), "the remote executors")
    begun = time.time()
    site.add("".join(resource(f"r{port}", "remote", {"server": "node4", "port": str(port)}, 30)
                     for port in ports), "")
    site.settle()
    site.wait(lambda: count(site, "*[@remote_node][@in_ccm='true']") == nodes, "all connections")
    print(f"{nodes} connected and at rest after {time.time() - begun:.1f} s")

    before, _ = usage(site)
    time.sleep(IDLE_SECONDS)
    after, megabytes = usage(site)
    print(f"idle cluster node: {megabytes:.0f} MB,"
          f" {(after - before) * 60 / IDLE_SECONDS:.2f} s of processor time per minute")

    site.script("node4", f"kill -KILL $(cat /run/remote-{FIRST_PORT}.pid)")
    begun = time.time()
    site.wait(lambda: count(site, f".//*[@id='r{FIRST_PORT}_last_failure_0']") > 0, "the failure")
    print(f"the end of a remote executor is in the CIB after {time.time() - begun:.2f} s")
