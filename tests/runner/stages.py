"""Runs stages, several at once, each with a log of its own."""
import os
import re
import resource
import signal
import subprocess
import sys
import time
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

SKIP_STATUS = 77
POLL_SECONDS = 0.1
CLEAN_UP_SECONDS = 120
EVIDENCE_LINES = 6
DETAIL_LINES = 30
LAST_LINES = 50
EVIDENCE_COLUMNS = 400
FAILURE = re.compile(r"\b(?:FAILS?|FAILED|FAULT|ERROR)\b")
OMISSION = re.compile(r"^SKIPPED: (.*)", re.M)


@dataclass(frozen=True)
class Stage:
    name: str
    command: Sequence[str]
    seconds: float  # on an idle machine with 2 processors
    needs: str = ""  # the stage that has to pass first
    lock: str = ""  # stages with the same lock run in turn
    after: str = ""  # a stage that has to end first, with any result

    def limit(self) -> float:
        """After so many seconds the stage counts as hanging."""
        return 10 * self.seconds + 1200


class Status(Enum):
    PASSED = "passed"
    FAILED = "FAILED"
    SKIPPED = "skipped"


@dataclass(frozen=True)
class Result:
    name: str
    status: Status
    seconds: float = 0
    omissions: Sequence[str] = ()
    evidence: Sequence[str] = ()  # of a failure, from the log
    processor_seconds: float = 0  # without those of processes that nobody has waited for


def evidence(log: str) -> list[str]:
    """The first lines that report a failure, and the last lines. A colon announces more."""
    lines = [line[:EVIDENCE_COLUMNS] for line in log.splitlines() if line.strip()]
    places = [place for place, line in enumerate(lines) if FAILURE.search(line)][:EVIDENCE_LINES]
    if places and lines[places[0]].endswith(":"):
        places += range(len(lines))[places[0] + 1:][:DETAIL_LINES]
    return [lines[place] for place in sorted({*places, *range(len(lines))[-LAST_LINES:]})]


def children_seconds() -> float:
    """The processor time of all child processes that were waited for."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def end_stages_on_signals() -> None:
    """A signal then leaves `Runner.run`, which ends the stages."""
    for each in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(each, lambda *_: sys.exit(130))


class Running:
    """The process of a stage. Its output goes to a file, which daemons may keep open."""

    def __init__(self, stage: Stage, log: Path) -> None:
        self.stage, self.log, self.begun = stage, log, time.monotonic()
        with log.open("wb") as file:
            self.process = subprocess.Popen(stage.command, stdin=subprocess.DEVNULL, stdout=file,
                                            stderr=subprocess.STDOUT, start_new_session=True)

    def end(self) -> None:
        """Gives the stage time to switch off its nodes."""
        with suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGTERM)
        try:
            self.process.wait(CLEAN_UP_SECONDS)
        except subprocess.TimeoutExpired:
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()

    def result(self) -> Result | None:
        """None while the stage runs."""
        seconds, before = time.monotonic() - self.begun, children_seconds()
        hangs = self.process.poll() is None and seconds > self.stage.limit()
        if hangs:
            self.end()
        code = self.process.returncode
        if code is None:
            return None
        log = self.log.read_text(errors="replace")
        if hangs:
            log += f"\nFAILED: no end after {seconds:.0f} s"
        omissions = list(dict.fromkeys(OMISSION.findall(log)))
        if code == SKIP_STATUS and not hangs:
            return Result(self.stage.name, Status.SKIPPED, seconds,
                          omissions or ["it cannot run on this machine"])
        status = Status.PASSED if code == 0 and not hangs else Status.FAILED
        return Result(self.stage.name, status, seconds, omissions,
                      evidence(log) if status == Status.FAILED else (), children_seconds() - before)


class Runner:
    """Begins each stage as soon as it can, in the order of the list."""

    def __init__(self, logs: Path, jobs: int) -> None:
        self.logs, self.jobs = logs, jobs
        self.running: list[Running] = []
        self.results: dict[str, Result] = {}

    def run(self, stages: Iterable[Stage]) -> list[Result]:
        waiting = list(stages)
        names = [stage.name for stage in waiting]
        for place, stage in enumerate(waiting):
            if missing := {stage.needs, stage.after} - {"", *names[:place]}:
                raise ValueError(f"{stage.name} needs {min(missing)}, which does not precede it")
        try:
            while waiting or self.running:
                waiting = [stage for stage in waiting if not self.dispatch(stage)]
                time.sleep(POLL_SECONDS)
                self.collect()
        finally:
            for each in self.running:
                each.end()
        return [self.results[name] for name in names]

    def dispatch(self, stage: Stage) -> bool:
        """Begins or skips a stage. False if it has to wait."""
        if {stage.needs, stage.after} - {"", *self.results}:
            return False
        if stage.needs and self.results[stage.needs].status != Status.PASSED:
            return self.skip(stage, f"the stage {stage.needs} has not passed")
        if len(self.running) == self.jobs or stage.lock and any(
                each.stage.lock == stage.lock for each in self.running):
            return False
        print(f"== {stage.name} begins", flush=True)
        self.running.append(Running(stage, self.logs / f"{stage.name}.log"))
        return True

    def skip(self, stage: Stage, reason: str) -> bool:
        self.results[stage.name] = Result(stage.name, Status.SKIPPED, 0, [reason])
        return True

    def collect(self) -> None:
        for each in list(self.running):
            if result := each.result():
                self.running.remove(each)
                self.results[result.name] = result
                print(f"== {result.name}: {result.status.value} after {result.seconds:.0f} s",
                      flush=True)
