"""Finds the differences between Systole's play and Pacemaker's plays of one scenario."""
import re
from collections.abc import Sequence
from typing import NamedTuple

from twin.accepted import entries
from twin.consequences import is_operation_of, tied_to
from twin.observation import Observation
from twin.scenario import ALIGN, Scenario

ABSENT = "(none)"
# After a difference in one of these the clusters are in different states, and go different ways.
LASTING = ("state of", "fenced", "rest", "attribute fail-count")
CONDITIONS = ("monitor", "attribute", "configuration")  # as opposed to events
NOTIFICATION = re.compile(r"notification (\S+) \w+-(\w+) on \S+ about (\S+)")
KNOWN_WITHOUT_REST = ("status of", "calls of", "fenced", "rest")


class Difference(NamedTuple):
    step: int
    kind: str
    name: str
    ours: str
    theirs: str

    def __str__(self) -> str:
        return f"{self.kind}: {self.name}: Systole <{self.ours}>, Pacemaker <{self.theirs}>"

    def goes_on(self, earlier: "Difference") -> bool:
        return (self.name.startswith(CONDITIONS)
                and self == earlier._replace(step=self.step, kind=self.kind))


class Comparison(NamedTuple):
    unlisted: list[Difference]
    compared: list[int]  # the numbers of these steps, without the load and alignments
    partings: list[int]  # the steps after which no play was in Systole's state
    reasons: frozenset[str] = frozenset()  # the names of the entries that were needed


def compare(scenario: Scenario, ours: Sequence[Observation],
            plays: Sequence[Sequence[Observation]], version: str) -> Comparison:
    """A step is right if it is as in any play that was in the same state before it."""
    found: dict[tuple[str, ...], Difference] = {}
    compared, partings, reasons = [], [], set()
    accepted: list[list[Difference]] = [[] for _ in plays]
    alike = list(range(len(plays)))
    for number, (step, own) in enumerate(zip(scenario.steps(), ours)):
        if step.kind == ALIGN:
            alike = list(range(len(plays)))
        if not alike:
            continue
        seen = {at: differences(number, step.kind, own, plays[at][number])
                for at in alike if number < len(plays[at]) and plays[at][number]}
        judged = {at: unlisted(seen[at], accepted[at], scenario, version) for at in seen}
        refused = {at: judged[at][0] for at in seen}
        if seen:
            wrong, needed = min(judged.values(), key=lambda each: (len(each[0]), len(each[1])))
            reasons |= needed
            for new in wrong:
                found.setdefault((new.name.rpartition(": ")[2], new.ours, new.theirs), new)
        for at in seen:
            accepted[at] = [*{*seen[at]} - {*refused[at]}]
        alike = [at for at in seen if not any(each.name.startswith(LASTING) for each in seen[at])]
        if seen and number and step.kind != ALIGN:
            compared.append(number)
        if not alike:
            partings.append(number)
    return Comparison(list(found.values()), compared, partings, frozenset(reasons))


def unlisted(seen: Sequence[Difference], accepted: Sequence[Difference], scenario: Scenario,
             version: str) -> tuple[list[Difference], set[str]]:
    """The differences without a reason, and the entries that give the reasons of the others.

    `accepted` are those of the step before. A condition that stays needs no second entry.
    """
    rest, needed = [each for each in seen if not any(map(each.goes_on, accepted))], set()
    for entry in entries(version):
        left = [each for each in rest if not entry.accepts(str(each))]
        needed |= {entry.name} if left != rest else set()
        rest = left
    others = set(rest)
    for entry in entries(version):
        together = " | ".join(str(each) for each in seen
                              if each in others or entry.accepts(str(each)))
        for cause in filter(None, (pattern.search(together) for pattern in entry.causes)):
            tied = tied_to(cause["resource"], scenario)
            rest = [each for each in rest if not is_operation_of(each.name, tied)]
            needed.add(entry.name)
    return rest, needed


def differences(number: int, kind: str, ours: Observation, theirs: Observation) -> list[Difference]:
    def comparable(name: str) -> bool:
        """The environment of a call counts if both have made the call.

        Orders and notifications do not count where they only follow from other calls.
        """
        call = name.partition(": ")[0]
        if "no" in (ours["rest"], theirs["rest"]):
            return name.startswith(KNOWN_WITHOUT_REST)
        if name.startswith("order of"):
            subjects = tuple(f"{what} {resource} " for resource in name.split()[2::3]
                             for what in ("calls of", "notification"))
            return name in ours and name in theirs and all(
                ours.get(key) == theirs.get(key)
                for key in {*ours, *theirs} if key.startswith(subjects))
        if notified := NOTIFICATION.fullmatch(name):
            resource, action, node = notified.groups()
            own, other = (f"{action}=" in each.get(f"calls of {resource} on {node}", "")
                          for each in (ours, theirs))
            return own == other
        return not name.startswith("environment") or (call in ours and call in theirs)

    return [Difference(number, kind, name, ours.get(name, ABSENT), theirs.get(name, ABSENT))
            for name in sorted({*ours, *theirs})
            if ours.get(name) != theirs.get(name) and comparable(name)]
