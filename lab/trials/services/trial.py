"""One service loses its node while a client writes and an observer looks for a second server."""
import time
from contextlib import ExitStack
from dataclasses import dataclass

from harness.client import Client
from harness.commands import LIMIT, must
from harness.namespaces import ADDRESS
from harness.promises import Observer, check_kept
from harness.waiting import Failure, wait_until
from services.replicated import Paf, PostgreSql, Redis
from services.service import Service
from services.shared_disk import Filesystem, MariaDb
from services.stateless import Nginx, Unit

SERVICES: dict[str, type[Service]] = {
    "postgresql": PostgreSql, "nginx": Nginx, "filesystem": Filesystem, "unit": Unit,
    "mariadb": MariaDb, "redis": Redis, "paf": Paf}
WRITES = 50  # before the loss, and again after it
LOOK_PAUSE = 0.2
POWER_OFF = 3.0  # less than the token time, so no fencing for the cut cable can be the cause
IN_FLIGHT = 0.3  # no node is missed sooner; answers that were on their way have come by then


@dataclass(frozen=True)
class Result:
    last_answer: float  # of the old node
    first_answer: float  # of the new one
    acknowledged: int


class Trial:
    def __init__(self, service: Service, loses_power: bool) -> None:
        self.service, self.loses_power = service, loses_power
        self.cluster = service.cluster
        self.client = Client(service.write)

    def run(self) -> Result:
        with ExitStack() as cleanup:
            self.start(cleanup)
            with self.client, Observer(self.runs_twice, LOOK_PAUSE) as observer:
                if self.service.switches:
                    self.switch_over()
                down = self.fail_over()
            observer.check()
            written = self.client.acknowledged()
            check_kept(written, written - self.service.lost(written), self.service.title)
            self.cluster.clear()
            if left := self.service.servers():
                raise Failure(f"the service was stopped and still runs on {left}")
        return Result(*self.client.gaps(down)[0], len(written))

    def start(self, cleanup: ExitStack) -> None:
        self.service.create(cleanup)
        for node in self.cluster.names:
            self.service.boot(node)
        self.cluster.add(self.service.resources(), self.service.constraints())
        wait_until(lambda: self.service.write(0), LIMIT, "the first answer", "started")
        wait_until(self.service.redundant, LIMIT, "the replicas", "started")
        self.cluster.settle()

    def runs_twice(self) -> list[str]:
        servers = self.service.servers()
        # The nodes are asked one after the other, and the service may move in between.
        twice = len(servers) > 1 and self.service.serves(servers[0])
        return [f"the service on {servers}"] if twice else []

    def await_writes(self, what: str) -> None:
        self.client.await_answers(what, WRITES)

    def switch_over(self) -> None:
        self.await_writes("writes before the switchover")
        old = self.service.servers()[0]
        new = next(node for node in self.cluster.names if node != old)
        clone = ("crm_resource", "--resource", self.service.switches)
        self.cluster.must(old, *clone, "--move", "--promoted", "--node", new)
        wait_until(lambda: self.service.servers() == [new], LIMIT, f"the primary on {new}")
        self.cluster.settle()
        self.cluster.must(old, *clone, "--clear")
        wait_until(self.service.redundant, LIMIT, "the replicas after the switchover")
        self.cluster.settle()

    def fail_over(self) -> float:
        """The node that serves loses its cable or power. Returns a moment within the outage."""
        self.await_writes("writes before the loss")
        victim = self.service.servers()[0]
        first = self.cluster.backend.pid(victim)
        # Also without power: a node of the lab keeps its addresses, and its kernel answers.
        self.cluster.backend.switch("cut", victim)
        cut = time.time()
        if self.loses_power:
            self.cluster.backend.switch("kill", victim)
            wait_until(lambda: self.cluster.backend.pid(victim) != first, POWER_OFF,
                       f"{victim} to be off", pause=0.02)
        wait_until(lambda: self.cluster.backend.pid(victim) not in (None, first), LIMIT,
                   f"{victim} to be fenced")
        # A node of the lab keeps its addresses without power, unlike a machine.
        must("ip", "-n", f"lab-{victim}", "address", "flush", "to", ADDRESS)
        self.service.repair(victim)
        self.service.boot(victim)
        self.await_writes("writes after the loss")
        self.cluster.backend.switch("heal", victim)
        self.cluster.wait_until_online()
        self.cluster.settle()
        self.await_writes(f"writes after the return of {victim}")
        return cut + IN_FLIGHT
