"""A rolling upgrade of three nodes during slow operations. lab/trials/slow-upgrade starts them."""
import re
import time
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from harness.commands import LIMIT
from harness.namespaces import Namespaces, lab, power_log
from harness.plugin import use
from harness.waiting import Failure, expect, wait_until
from slow import agent
from slow.mixed import Mixed
from slow.workload import HELD, Workload

HOLD_SECONDS = 500  # less than the timeout of an operation
LEAVE_SECONDS = 30
REACTION_SECONDS = 3  # for a wrong call to begin
# A DC of 9cb55544 forgets the notifications that it owes when the membership changes.
OLD_FAULT = re.compile(r"db\.post-promote on \S+ began 0 times")


class Upgrade(Mixed):
    def __init__(self) -> None:
        super().__init__(Namespaces(3))
        self.mistakes: list[str] = []

    def start(self, node: str, upgraded: bool) -> None:
        if upgraded:
            self.mark(node).touch()
        lab("start", node)
        self.wait_until_online()

    def fenced(self, since: float) -> list[str]:
        return [row.node for row in power_log(since) if row.request in ("off", "reboot")]

    def change(self, work: Workload, changed: bool) -> None:
        agent.configure(self, work.partner, work.resources(changed), work.constraints(changed))

    @contextmanager
    def during(self, title: str, work: Workload, disturbs: bool = True) -> Iterator[None]:
        """Runs the block while the operations are held, and judges the calls after the release."""
        self.change(work, False)
        self.must(work.partner, "crm_resource", "--wait")
        since, dc, worker = time.time(), self.age(self.backend.dc()), self.age(work.worker)
        with agent.holding(HELD, HOLD_SECONDS):
            self.change(work, True)
            for call in HELD:
                agent.await_event(call, agent.BEGINS, since)
            yield
            time.sleep(REACTION_SECONDS)
        for call in HELD:
            agent.await_event(call, "0", since)
        self.must(work.partner, "crm_resource", "--wait")
        print(f"{title}: ordered by the {dc} DC, run by the {worker} {work.worker},"
              f" ended under the {self.age(self.backend.dc())} DC", flush=True)
        for mistake in work.mistakes(agent.events(since)):
            if disturbs and dc == "old" and OLD_FAULT.match(mistake):
                print(f"  a known fault of the release: {mistake}", flush=True)
            else:
                self.mistake(mistake)

    def mistake(self, mistake: str) -> None:
        print(f"  FAILS: {mistake}", flush=True)
        self.mistakes.append(mistake)

    def restart_during(self, title: str, work: Workload) -> None:
        if self.backend.dc() != work.partner:
            raise Failure(f"the DC is {self.backend.dc()}, not the new node {work.partner}")
        with self.during(title, work):
            if left := self.stop(work.bystander, LEAVE_SECONDS):
                self.start(work.bystander, upgraded=True)
        if not left:
            self.mistake(f"the stop of {work.bystander} waited for the operations")
            self.stop(work.bystander)
            self.start(work.bystander, upgraded=True)

    def play(self) -> None:
        self.wait_until_online()
        since, dc = time.time(), str(self.backend.dc())
        # Of these two the first is elected, since it has the lesser name.
        first, last = (node for node in self.names if node != dc)
        self.stop(first)
        with self.during("the first new node joins", Workload(last, dc, first)):
            self.start(first, upgraded=True)
        with self.during("an attribute changes", Workload(first, last, dc), disturbs=False):
            self.must(dc, "attrd_updater", "-n", "unrelated", "-U", "1")
        with self.during("the old DC is lost, and boots as a new node", Workload(last, first, dc)):
            self.mark(dc).touch()
            lab("kill", dc)
            wait_until(lambda: dc in self.fenced(since), LIMIT, f"the fencing of {dc}")
            self.wait_until_online()
        self.restart_during("a new node restarts", Workload(last, first, dc))
        self.restart_during("the last node is upgraded", Workload(dc, first, last))
        if self.fenced(since) != [dc]:
            raise Failure(f"only {dc} was lost, but these were fenced: {self.fenced(since)}")


def test_upgrade(request: pytest.FixtureRequest) -> None:
    agent.prepare()
    upgrade = Upgrade()
    use(request, upgrade.backend)
    upgrade.play()
    expect(upgrade.mistakes, [], f"mistakes in {agent.FOLDER}/calls")
