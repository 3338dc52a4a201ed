"""Finds the differences between Systole's play and Pacemaker's plays of one scenario."""
import re
from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import NamedTuple

from twin.observation import Observation
from twin.scenario import Scenario

LIST = Path(__file__).with_name("differences.txt")
ABSENT = "(none)"
# After a difference in one of these the clusters are in different states, and go different ways.
LASTING = ("state of", "fenced", "rest", "attribute fail-count")
KNOWN_WITHOUT_REST = ("status of", "calls of", "fenced", "rest")


class Difference(NamedTuple):
    step: int
    kind: str
    name: str
    ours: str
    theirs: str

    def __str__(self) -> str:
        return f"{self.kind}: {self.name}: Systole <{self.ours}>, Pacemaker <{self.theirs}>"

    def is_listed(self) -> bool:
        return any(pattern.search(str(self)) for pattern in listed())


class Comparison(NamedTuple):
    unlisted: list[Difference]
    steps: int  # so many were compared


@cache
def listed() -> list[re.Pattern[str]]:
    return [re.compile(line) for line in LIST.read_text(encoding="utf-8").splitlines()
            if line[:1] not in ("", " ", "#")]


def compare(scenario: Scenario, ours: Sequence[Observation],
            plays: Sequence[Sequence[Observation]]) -> Comparison:
    """A step is right if it is as in any play that was in the same state before it."""
    found: dict[tuple[str, ...], Difference] = {}
    for number, (step, own) in enumerate(zip(scenario.steps(), ours)):
        candidates = [(play, differences(number, step.kind, own, play[number]))
                      for play in plays if number < len(play)]
        if not candidates:
            return Comparison(list(found.values()), number)
        for new in min(([each for each in seen if not each.is_listed()] for _, seen in candidates),
                       key=len):
            found.setdefault((new.name.rpartition(": ")[2], new.ours, new.theirs), new)
        plays = [play for play, seen in candidates
                 if not any(each.name.startswith(LASTING) for each in seen)]
    return Comparison(list(found.values()), len(ours))


def differences(number: int, kind: str, ours: Observation, theirs: Observation) -> list[Difference]:
    def comparable(name: str) -> bool:
        """The environment of a call counts if both have made the call."""
        call = name.partition(": ")[0]
        if "no" in (ours["rest"], theirs["rest"]):
            return name.startswith(KNOWN_WITHOUT_REST)
        return not name.startswith("environment") or (call in ours and call in theirs)

    return [Difference(number, kind, name, ours.get(name, ABSENT), theirs.get(name, ABSENT))
            for name in sorted({*ours, *theirs})
            if ours.get(name) != theirs.get(name) and comparable(name)]
