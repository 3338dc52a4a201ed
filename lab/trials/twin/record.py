"""What a play of a scenario has left, before anything is compared."""
from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

POWER = "(power)"  # the subject of a call that stands for a machine's loss of power
NO_RESOURCES = (POWER, "fencing", "alert")


class Call(NamedTuple):
    """A line that lab/agents/twin/record.sh has written. All nodes have one clock."""
    time: float
    node: str
    subject: str
    action: str
    status: str
    state: str
    environment: dict[str, str]

    def is_notification(self) -> bool:
        return self.action.startswith(("pre-", "post-"))

    @staticmethod
    def parse(node: str, line: str) -> Call:
        time, subject, action, status, state, *variables = line.rstrip("\t\n").split("\t")
        return Call(float(time), node, subject, action, status, state,
                    dict(variable.partition("=")[::2] for variable in variables))


@dataclass
class Outcome:
    """One step. `trouble` says why the cluster did not come to rest, which ends the play."""

    commands: list[tuple[str, int, str]] = field(default_factory=list)  # with status and output
    calls: list[Call] = field(default_factory=list)
    monitors: list[str] = field(default_factory=list)  # those that ran at rest
    cib: str = "<cib/>"
    trouble: str = ""
    held: list[str] = field(default_factory=list)  # the nodes on which a call was held

    def fenced(self) -> list[str]:
        return sorted(call.environment["nodename"].lower() for call in self.calls
                      if call.subject == "fencing" and call.status == "0" and call.action != "on")

    @staticmethod
    def read(data: dict[str, Any]) -> Outcome:
        return replace(Outcome(**data), calls=[Call(*call) for call in data["calls"]])


class Places(dict[tuple[str, str], str]):
    """The true state of each resource on each node where it runs."""

    def follow(self, call: Call) -> None:
        if call.subject == POWER:
            for place in [place for place in self if place[1] == call.node]:
                del self[place]
        elif call.is_notification():
            return
        elif call.state == "stopped":
            self.pop((call.subject, call.node), None)
        elif call.subject not in NO_RESOURCES:
            self[call.subject, call.node] = call.state
