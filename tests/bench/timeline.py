#!/usr/bin/python3
"""Shows where the time of an outage goes, for any cluster manager.

    timeline.py FOLDER COMMAND...

It runs the command, and records the agent calls of this machine with the commands and sleeps in
them. Then it prints those of each outage that a file `windows.tsv` below the folder names.
It needs lab in PYTHONPATH.
"""
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from harness.process_events import EXIT, FORK, ProcessEvent, listen

AGENT = re.compile(r"/resource\.d/\w+/(\w+) (\w+)|/(fence_\w+)()")
COMMAND = re.compile(r"(?:^|/)((?:crm_\w+|cibadmin|attrd_updater|sleep)(?: .*)?)$")
MAX_TEXT = 90


@dataclass
class Call:
    text: str
    begin: float
    end: float = 0
    parts: list["Call"] = field(default_factory=list)


def words(pid: int, file: str) -> list[str]:
    return Path(f"/proc/{pid}/{file}").read_text(errors="replace").split("\0")


def agent_call(pid: int, agent: re.Match[str]) -> str:
    variables = dict(word.partition("=")[::2] for word in words(pid, "environ"))
    node, kind, operation = (variables.get(f"OCF_RESKEY_CRM_meta_{name}", "")
                             for name in ("on_node", "notify_type", "notify_operation"))
    return " ".join(filter(None, (node, *agent.groups(), kind, operation)))


class Recorder:
    def __init__(self) -> None:
        self.calls: list[Call] = []
        self.inside: dict[int, Call] = {}  # the agent call to which a process belongs
        self.running: dict[int, Call] = {}

    def take(self, event: ProcessEvent) -> None:
        if event.kind == FORK:
            if event.parent in self.inside:
                self.inside[event.pid] = self.inside[event.parent]
        elif event.kind == EXIT:
            self.inside.pop(event.pid, None)
            if call := self.running.pop(event.pid, None):
                call.end = event.time
        elif event.pid not in self.running:
            with suppress(OSError):  # the process has ended already
                self.began(event, " ".join(words(event.pid, "cmdline")).strip())

    def began(self, event: ProcessEvent, line: str) -> None:
        if event.pid in self.inside:
            if command := COMMAND.search(line):
                self.running[event.pid] = Call(command[1][:MAX_TEXT], event.time)
                self.inside[event.pid].parts.append(self.running[event.pid])
        elif agent := AGENT.search(line):
            call = Call(agent_call(event.pid, agent), event.time)
            self.running[event.pid] = self.inside[event.pid] = call
            self.calls.append(call)


def lines(calls: list[Call], begin: float, end: float, indent: str = "") -> Iterator[str]:
    for call in calls:
        if call.end >= begin and call.begin <= end:
            yield f"{call.begin - begin:7.3f} {call.end - call.begin:6.3f}  {indent}{call.text}"
            yield from lines(call.parts, begin, end, "    ")


def main(folder: Path, command: list[str]) -> int:
    recorder = Recorder()
    with subprocess.Popen(command) as process:
        # A command line must be read before its process ends.
        os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(1))
        for event in listen(1):
            if event:
                recorder.take(event)
            if (not event or event.pid == process.pid) and process.poll() is not None:
                break
    for file in sorted(folder.glob("**/windows.tsv")):
        for name, begin, end in (row.split("\t") for row in file.read_text().splitlines()):
            print(f"\n{file.parent.relative_to(folder)} {name}: {float(end) - float(begin):.2f} s")
            print(*lines(recorder.calls, float(begin), float(end)), sep="\n")
    return process.returncode


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), sys.argv[2:]))
