"""Plays a scenario on new machines. It does not know which manager they have."""
import shutil
import tempfile
import threading
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from xml.etree import ElementTree

from harness.debian import Machines, Node
from harness.machines import table
from harness.waiting import Failure, comes_true
from twin.configurations import MONITOR_SECONDS
from twin.member import Member
from twin.node_steps import START
from twin.record import Outcome
from twin.scenario import ALL, Act, Scenario, Verb
from twin.systems import corosync_conf

REST_LIMIT_SECONDS = 180
QUIET_SECONDS = 2 * MONITOR_SECONDS  # each monitor runs in that time
LULL_SECONDS = 1.5  # before that it is not worth asking the cluster
POLL_SECONDS = 0.5
BUSY = "agents are called, or the CIB changes"
INTERRUPTED = threading.Event()  # a signal reaches only the main thread


def play(scenario: Scenario, system: Path, logs: Path) -> list[Outcome]:
    hosts = [*scenario.hosts, *(["arbiter"] if scenario.quorum_device else [])]
    rows = [(host, address, switch) for host, (_, address, switch) in zip(hosts, table(len(hosts)))]
    shutil.rmtree(logs, ignore_errors=True)
    with (tempfile.TemporaryDirectory(dir=system.parent) as work,
          Machines(rows, Path(work)) as machines):
        machines.start(system, [])
        outcomes = Player(scenario, machines.nodes).play()
        for node in machines.nodes:
            node.power("off")
            shutil.copytree(node.tree / "var/log", logs / node.name, symlinks=True)
    return outcomes


class Player:
    def __init__(self, scenario: Scenario, machines: Sequence[Node]) -> None:
        self.scenario, self.outcome = scenario, Outcome()
        self.members = [Member(*pair) for pair in zip(scenario.nodes, machines)]
        hosts = "".join(f"{member.machine.address} {member.name} {member.machine.name}\n"
                        for member in self.members)
        for member in self.members:
            member.write("etc/hosts", f"127.0.0.1 localhost\n{hosts}")
            if scenario.quorum_device:
                member.machine.run("systemctl add-wants corosync.service corosync-qdevice.service")
        if scenario.quorum_device:
            machines[-1].run("systemctl start corosync-qnetd")

    def play(self) -> list[Outcome]:
        outcomes: list[Outcome] = []
        # Corosync comes first, so that no manager has quorum while a peer is still unseen.
        form = [Act(Verb.LIST_NODES, ALL, " ".join(self.scenario.nodes)),
                Act(Verb.INJECT, ALL, "systemctl start corosync"), Act(Verb.START, ALL, START),
                Act(Verb.REST)]
        for step in self.scenario.steps():
            self.outcome = Outcome()
            try:
                for act in (*([] if outcomes else form), *step.acts, Act(Verb.REST)):
                    self.perform(act)
            except Failure as failure:
                self.outcome.trouble = str(failure)
                self.collect_calls()
            self.outcome.calls.sort(key=lambda call: call.time)
            outcomes.append(self.outcome)
            if self.outcome.trouble:
                break
        return outcomes

    def perform(self, act: Act) -> None:
        if INTERRUPTED.is_set():
            raise SystemExit(1)
        match act.verb:
            case Verb.REST:
                self.await_rest()
            case Verb.HOLD:
                self.hold(act.text)
            case Verb.AWAIT_HELD:
                self.await_rest(unless=self.has_held_call)
            case Verb.RELEASE:
                time.sleep(float(act.text))
                self.hold("")
            case _:
                members = [member for member in self.members if act.place in (ALL, member.name)]
                with ThreadPoolExecutor() as pool:
                    list(pool.map(lambda member: self.perform_on(member, act), members))

    def hold(self, call: str) -> None:
        for member in self.members:
            member.new_lines("held")
            member.hold(call)

    def has_held_call(self) -> bool:
        """Also waits for the calls that do not depend on it."""
        self.outcome.held += [member.name for member in self.members if member.new_lines("held")]
        return bool(self.outcome.held) and self.stays_quiet(LULL_SECONDS)

    def perform_on(self, member: Member, act: Act) -> None:
        machine = member.machine
        if not member.should_be_online():
            machine.power("on")
            machine.await_boot()
        if act.verb == Verb.START:
            member.joined_at = machine.power_cuts
        elif act.verb in (Verb.STOP, Verb.REBOOT, Verb.CUT):
            member.joined_at = None
        match act.verb:
            case Verb.RUN | Verb.START | Verb.STOP:
                self.outcome.commands.append(
                    (f"[{member.name}] {act.text}", *member.attempt(act.text)))
            case Verb.INJECT:
                machine.run(act.text)
            case Verb.REBOOT:
                self.outcome.calls.append(member.reboot())
            case Verb.POWER_OFF:
                machine.power("off")
            case Verb.CUT:
                machine.cable("down")
            case Verb.LIST_NODES:
                member.write("etc/corosync/corosync.conf",
                             corosync_conf(self.scenario, act.text.split()))

    def await_rest(self, unless: Callable[[], bool] = lambda: False) -> None:
        """The right nodes are members, the DC is idle, and a round of monitors changes nothing."""
        why = BUSY

        def rests() -> bool:
            nonlocal why
            if not self.stays_quiet(LULL_SECONDS):
                return False
            if unless():
                return True
            try:
                before, why = self.settled_cib(), BUSY
                self.monitors()
                if (self.stays_quiet(QUIET_SECONDS) and self.settled_cib() == before
                        and self.is_idle(before) and not self.collect_calls()):
                    self.outcome.monitors = self.monitors()
                    return True
            except Failure as failure:
                why = str(failure)
                time.sleep(LULL_SECONDS)
            return False

        if not comes_true(rests, REST_LIMIT_SECONDS, pause=0):
            raise Failure(f"no rest after {REST_LIMIT_SECONDS} s: {why}")

    def stays_quiet(self, seconds: float) -> bool:
        """False as soon as an agent is called for more than a monitor."""
        def is_called() -> bool:
            time.sleep(POLL_SECONDS)
            return self.collect_calls()

        return not comes_true(is_called, seconds, pause=0)

    def ask(self, command: str) -> str:
        for member in self.members:
            if member.should_be_online():
                return member.machine.run(f"timeout 30 {command}")
        raise Failure("all nodes are off")

    def settled_cib(self) -> str:
        self.outcome.cib = self.ask("cibadmin --query")
        states = ElementTree.fromstring(self.outcome.cib).findall("status/node_state")
        online = {state.get("uname") for state in states if state.get("join") == "member"}
        wanted = {member.name for member in self.members if member.should_be_online()}
        if online != wanted:
            raise Failure(f"the members are {online}, not {wanted}")
        return self.outcome.cib

    def is_idle(self, cib: str) -> bool:
        number = int(ElementTree.fromstring(cib).get("dc-uuid", "0"))
        return number > 0 and "S_IDLE" in self.ask(f"crmadmin -S {self.members[number - 1].name}")

    def collect_calls(self) -> bool:
        calls = [call for member in self.members for call in member.new_calls()]
        self.outcome.calls += calls
        return bool(calls)

    def monitors(self) -> list[str]:
        """The monitors that ran since the last call."""
        return sorted({f"{line} ms on {member.name}" for member in self.members
                       for line in member.new_lines("monitors")})
