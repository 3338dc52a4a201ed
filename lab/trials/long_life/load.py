"""A load that gives two nodes as much work in an hour as a small cluster has in days."""
import socket
import threading
import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from http.client import HTTPConnection
from pathlib import Path

import ask  # the example client of docs/clients

from harness.cluster import Cluster
from harness.commands import in_namespace
from harness.namespaces import LAB, Namespaces, state_file
from harness.waiting import Failure, expect

CONSOLE = ("127.0.0.1", 7631)
PAGES = ("/", "/services/steady0", "/nodes/node2", "/incidents", "/configuration", "/metrics",
         "/api/v1/status", "/api/v1/plan")
JOBS = 20
SECONDS = 900  # for an answer; the load takes all processor time
ALERTS = Path(LAB, "stack", "alerts")


def tiny(name: str, interval: str) -> str:
    return (f"<primitive id='{name}' class='ocf' provider='lab' type='Tiny'><operations>"
            f"<op id='{name}-monitor' name='monitor' interval='{interval}'/></operations>"
            "</primitive>")


class Load:
    def __init__(self, cluster: Cluster[Namespaces]) -> None:
        self.cluster = cluster
        self.done = Counter[str]()
        self.lock = threading.Lock()
        self.token = ""
        cluster.backend.command_seconds = cluster.backend.wait_seconds = SECONDS

    def count(self, what: str, more: int = 1) -> int:
        with self.lock:
            self.done[what] += more
            return self.done[what]

    def prepare(self) -> None:
        """Ten resources with 20 monitors a second each, an alert, and the console on node1."""
        agent = ALERTS.with_name("alert")
        agent.write_text(f"#!/bin/sh\nprintf . >>{ALERTS}\n")
        agent.chmod(0o755)
        ALERTS.touch()
        ALERTS.chmod(0o666)
        resources = "".join(tiny(f"steady{number}", "50ms") for number in range(10))
        self.cluster.cibadmin(
            "--modify", "--allow-create", "-o", "configuration", "-X",
            f"<configuration><resources>{resources}</resources>"
            f"<alerts><alert id='count' path='{agent}'/></alerts></configuration>")
        self.cluster.settle()
        self.cluster.run("setsid -f systole console >/var/log/pacemaker/web.log 2>&1 </dev/null")
        self.cluster.wait(lambda: self.cluster.backend.listens("node1", CONSOLE[1]), "the console")
        self.cluster.until("systole console token create load >/run/token")
        self.token = self.cluster.run("cat /run/token").strip()
        in_namespace("lab-node1", self.browse)

    def run(self, seconds: float) -> None:
        end = time.monotonic() + seconds

        def repeat(work: Callable[[], None]) -> None:
            while time.monotonic() < end:
                work()

        with ThreadPoolExecutor() as pool:
            runs = [pool.submit(repeat, work) for work in (self.clients, self.clients, self.jobs)]
            in_namespace("lab-node1", lambda: repeat(self.browse))
            for run in runs:
                run.result()
        self.done["alerts"] = ALERTS.stat().st_size

    def clients(self) -> None:
        """Two commands, and clients that vanish, every other one in the middle of a message."""
        step = self.count("rounds of commands")
        node = self.cluster.names[step % 2]
        self.cluster.script(
            node, f"crm_mon -1 --output-as=xml; attrd_updater -n a{step % 5} -U {step} -d 1")
        for role in ("cib", "attributes", "fencer", "executor"):
            client = ask.Daemon(self.cluster.backend.path(node, f"/run/systole/{role}.sock"),
                                SECONDS)
            with client.socket:
                client.say("<request id='1'><subscribe/></request>")
                if step % 4 < 2:
                    client.hear()
                else:
                    client.socket.send(b"\0\0\1")
            self.count("vanished clients")

    def jobs(self) -> None:
        """Resources with new names start. Half of them fail, and all are deleted."""
        cluster = self.cluster
        last = self.count("resources", JOBS)
        names = [f"job{number}" for number in range(last - JOBS, last)]

        def running() -> list[tuple[str, str]]:
            return [(node, name) for name in names for node in cluster.names
                    if state_file(node, name).exists()]

        cluster.cibadmin("--modify", "-o", "resources", "-X",
                         f"<resources>{''.join(tiny(name, '1s') for name in names)}</resources>")
        cluster.wait(lambda: len(running()) == JOBS, "the start of the jobs")
        failed = running()[:JOBS // 2]
        for node, name in failed:
            state_file(node, name).unlink()
        self.count("failures", len(failed))
        cluster.wait(lambda: len(running()) == JOBS, "the recovery of the jobs")
        for node, name in failed[::2]:
            cluster.must(cluster.first, "crm_failcount", "-D", "-r", name, "-N", node)
        cluster.must("node2", "cibadmin", "--delete-all", "--force", "--xpath",
                     "//primitive[starts-with(@id,'job')]")
        cluster.wait(lambda: not running(), "the stop of the deleted jobs")

    def browse(self) -> None:
        """Asks for all pages beside a stream of events, which it then drops."""
        with socket.create_connection(CONSOLE, SECONDS) as stream:
            stream.sendall("GET /api/v1/events HTTP/1.1\r\nHost: localhost\r\n"
                           f"Authorization: Bearer {self.token}\r\n\r\n".encode())
            expect(stream.recv(12), b"HTTP/1.1 200", "the stream of events")
            for page in PAGES:
                connection = HTTPConnection(*CONSOLE, timeout=SECONDS)
                connection.request("GET", page, headers={"Authorization": f"Bearer {self.token}"})
                answer = connection.getresponse()
                text = answer.read(1 << 24)
                connection.close()
                if answer.status not in (HTTPStatus.OK, HTTPStatus.GATEWAY_TIMEOUT):
                    raise Failure(f"{page} has the status {answer.status}: {text[-1000:]!r}")
                # The load can take all processor time, and the daemons then answer late.
                self.count("pages" if answer.status == HTTPStatus.OK else "late pages")
                time.sleep(0.5)  # as fast as a person reads
