"""Measures one real cluster node that holds many simulated remote nodes. It needs no lab."""
import argparse
import asyncio
import os
import secrets
import signal
import sys
import tempfile
import threading
import time
import xml.etree.ElementTree as ET
from pathlib import Path

import ask  # the example client of docs/clients

from harness.cluster import Cluster
from harness.commands import must
from harness.configuration import pairs
from harness.processes import Processes, free_ports
from harness.waiting import Failure, expect, wait_until
from remote.simulated_nodes import SimulatedNodes
from remote.site import location, resource

LIMIT = 900
INTERVAL = 60


def prepare(folder: Path) -> None:
    """Writes keys and systole.xml."""
    os.umask(0o077)
    folder.mkdir()
    must("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
         "-nodes", "-keyout", f"{folder}/key", "-out", f"{folder}/crt", "-subj", "/CN=simulation")
    (folder / "secret").write_text(secrets.token_hex(32))
    port, = free_ports(1)
    (folder / "systole.xml").write_text(
        "<systole cluster='simulation' node='host' state='state' run='run' log='log'>"
        "<engine type='jgroups' expected-votes='1' key-file='secret'>"
        f"<member node='host' id='1' address='127.0.0.1' port='{port}'/></engine>"
        "<remote-nodes certificate='crt' key='key' ca='crt'/></systole>")


def configuration(nodes: int, each: int, port: int) -> str:
    """Each resource may run on one node, and is probed only there."""
    resources, places = [], []
    for node in (f"far{number}" for number in range(nodes)):
        resources.append(resource(node, "remote", {"server": "127.0.0.1", "port": str(port)},
                                  INTERVAL))
        places.append(location(node, "host", "0"))
        for job in (f"{node}-job{number}" for number in range(each)):
            resources.append(resource(job, "Dummy", {}, INTERVAL))
            places.append(location(job, node, "0"))
    options = {"stonith-enabled": "false", "symmetric-cluster": "false"}
    return (f"<configuration><crm_config>{pairs('cluster_property_set', 'options', options)}"
            f"</crm_config><resources>{''.join(resources)}</resources><constraints>"
            + "".join(places).replace("/>", " resource-discovery='exclusive'/>")
            + "</constraints></configuration>")


class Host(Cluster[Processes]):
    def __init__(self, backend: Processes) -> None:
        super().__init__(backend)
        self.folder = backend.folder / self.first

    def ask(self, role: str, request: str) -> ET.Element:
        daemon = ask.Daemon(f"{self.folder}/run/{role}.sock", LIMIT)
        with daemon.socket:
            return daemon.ask(request)

    def has(self, path: str) -> bool:
        try:
            return len(self.ask("cib", f'<query xpath="{path}" children="false"/>')) > 0
        except (OSError, ask.Refused):
            return False  # the daemon starts, or nothing matches

    def processes(self) -> list[int]:
        roles = self.ask("supervisor", "<supervisor-state/>").findall("role")
        pong = self.ask("supervisor", "<ping/>")
        return sorted({int(one.attrib["pid"]) for one in [*roles, pong]})

    def usage(self) -> tuple[float, float]:
        """Processor seconds and megabytes of all daemons."""
        seconds = megabytes = 0.0
        for pid in self.processes():
            ticks = Path(f"/proc/{pid}/stat").read_text().split()[13:15]
            seconds += sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")
            memory = Path(f"/proc/{pid}/smaps_rollup").read_text()
            megabytes += int(memory.partition("Pss:")[2].split()[0]) / 1024
        return seconds, megabytes


def measure(host: Host, options: argparse.Namespace) -> None:
    nodes, loop = SimulatedNodes(), asyncio.new_event_loop()
    port = loop.run_until_complete(nodes.listen(host.folder / "crt", host.folder / "key"))
    threading.Thread(target=loop.run_forever, daemon=True).start()
    wait_until(lambda: host.has("/cib/status/node_state[@join='member']"), 60, "the cluster node")
    count: int = options.nodes
    total: int = count * options.resources
    processes, begun = host.processes(), time.time()
    host.ask("cib", "<change><modify section='configuration' create='true'>"
                    f"{configuration(options.nodes, options.resources, port)}</modify></change>")
    wait_until(lambda: nodes.connected >= count, LIMIT, "all connections")
    print(f"{options.nodes} nodes are connected after {time.time() - begun:.1f} s", flush=True)
    wait_until(lambda: len(nodes.monitored) == total, LIMIT, "all resources")
    host.settle()
    print(f"{total} resources run and the cluster is at rest after {time.time() - begun:.1f} s",
          flush=True)

    before, _ = host.usage()
    time.sleep(options.idle)
    after, megabytes = host.usage()
    print(f"idle, with a monitor per minute and resource: {megabytes:.0f} MB,"
          f" {(after - before) * 60 / options.idle:.1f} s of processor time per minute")

    begun, lost = time.time(), nodes.connections["far0-job0"]
    loop.call_soon_threadsafe(nodes.switch_off, lost)
    wait_until(lambda: host.has("/cib/status/node_state[@uname='host']/lrm/*/*[@id='far0']"
                                "/*[@id='far0_last_failure_0'][@interval!='0']"), 60, "the failure")
    print(f"the loss of a node is in the CIB after {time.time() - begun:.2f} s", flush=True)
    wait_until(lambda: all(nodes.running[f"far0-job{number}"]
                           for number in range(options.resources)), LIMIT, "the recovery")
    print(f"its resources run again after {time.time() - begun:.1f} s")
    expect(nodes.twice, set(), "resources that ran twice")
    expect(nodes.connected, options.nodes + 1, "connections made")
    expect(host.processes(), processes, "daemons")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--image", type=Path, required=True)
    parser.add_argument("--nodes", type=int, default=1000)
    parser.add_argument("--resources", type=int, default=10, help="per node")
    parser.add_argument("--idle", type=int, default=INTERVAL, help="seconds")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the daemons are ended
    with (tempfile.TemporaryDirectory(prefix="remote-") as scratch,
          Processes(options.image.resolve(), Path(scratch), ["host"], "node") as backend):
        host = Host(backend)
        prepare(host.folder)
        backend.start("host")
        try:
            measure(host, options)
        except Failure as failure:
            print(f"FAILED: {failure}\n{(host.folder / 'console').read_text()[-4000:]}")
            return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
