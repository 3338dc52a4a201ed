"""A scenario as data: a cluster, the parts of its configuration, and steps."""
from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import cached_property
from typing import Any, NamedTuple

ALL = "*"  # in place of a node's name
ALIGN = "align"  # the kind of a step that is not drawn, but added after a difference


class Verb(StrEnum):
    CONFIGURE = "configure"  # adds XML to the section of the first CIB that `place` names
    RUN = "run"  # a command whose exit status is compared
    INJECT = "inject"  # a command that has to succeed
    START = "start"  # a command after which the node has to be a member
    STOP = "stop"  # a command after which it must not be one
    REBOOT = "reboot"
    POWER_OFF = "power-off"
    CUT = "cut"  # the node's cable
    LIST_NODES = "list-nodes"  # writes corosync.conf with the nodes that `text` names
    REST = "rest"
    HOLD = "hold"  # the calls that `text` names as RESOURCE.ACTION
    AWAIT_HELD = "await-held"  # until such a call waits, or the cluster is at rest without one
    RELEASE = "release"  # after `text` seconds


class Impact(StrEnum):
    NONE = "none"  # no resource may start or stop
    ROUTINE = "routine"  # no node may be fenced
    UNORDERED = "unordered"  # the same; nodes race, so only the end is compared
    FENCING = "fencing"


class Act(NamedTuple):
    verb: Verb
    place: str = ALL
    text: str = ""


@dataclass(frozen=True)
class Step:
    """Facts are words such as `up:alpha`. They keep a scenario sensible when steps are dropped.

    In `needs`, `!fact` must not hold. In `gives`, `!fact` ends a fact.
    """

    acts: Sequence[Act]
    needs: str = ""
    gives: str = ""
    impact: Impact = Impact.ROUTINE
    kind: str = ""

    def fits(self, facts: frozenset[str]) -> bool:
        return all((word.lstrip("!") in facts) != word.startswith("!")
                   for word in self.needs.split())

    def after(self, facts: frozenset[str]) -> frozenset[str]:
        words = self.gives.split()
        return (facts.union(word for word in words if word[0] != "!")
                - {word[1:] for word in words if word[0] == "!"})

    def held(self) -> str:
        """RESOURCE.ACTION, or nothing."""
        return next((act.text for act in self.acts if act.verb == Verb.HOLD), "")

    def __str__(self) -> str:
        return f"{self.kind}: " + "; ".join(
            f"{act.verb} {act.text}" if act.verb in (Verb.HOLD, Verb.RELEASE)
            else f"[{act.place}] {act.text or act.verb}" for act in self.acts)

    @staticmethod
    def read(data: dict[str, Any]) -> Step:
        return Step([Act(Verb(verb), place, text) for verb, place, text in data["acts"]],
                    data["needs"], data["gives"], Impact(data["impact"]), data["kind"])


@dataclass(frozen=True)
class Scenario:
    seed: int
    nodes: Sequence[str]
    hosts: Sequence[str]
    quorum_device: bool
    items: Sequence[Step] = ()  # the parts of the configuration, then the steps

    def first_facts(self) -> frozenset[str]:
        return frozenset(["whole", *(["arbiter"] if self.quorum_device else []),
                          *(f"up:{node}" for node in self.nodes)])

    def facts(self) -> frozenset[str]:
        """The facts at the end."""
        return self._facts

    @cached_property
    def _facts(self) -> frozenset[str]:
        facts = self.first_facts()
        for item in self.items:
            facts = item.after(facts)
        return facts

    def with_items(self, items: Iterable[Step]) -> Scenario:
        """Leaves out each item that does not fit after those before it."""
        facts, kept = self.first_facts(), []
        for item in items:
            if item.fits(facts):
                kept.append(item)
                facts = item.after(facts)
        return replace(self, items=kept)

    def parts(self) -> list[Step]:
        return [item for item in self.items if item.acts[0].verb == Verb.CONFIGURE]

    def steps(self) -> list[Step]:
        """Step 0 loads the whole configuration at once."""
        sections: dict[str, str] = {}
        for act in (act for part in self.parts() for act in part.acts):
            sections[act.place] = sections.get(act.place, "") + act.text
        xml = "".join(f"<{name}>{text}</{name}>" for name, text in sections.items())
        load = Act(Verb.INJECT, self.nodes[0], "cibadmin --modify --allow-create"
                   f' --scope configuration --xml-text "<configuration>{xml}</configuration>"')
        return [Step([load], kind="load"), *self.items[len(self.parts()):]]

    def until(self, step: int) -> Scenario:
        return replace(self, items=self.items[:len(self.parts()) + step])

    @staticmethod
    def read(data: dict[str, Any]) -> Scenario:
        return replace(Scenario(**data), items=[Step.read(item) for item in data["items"]])
