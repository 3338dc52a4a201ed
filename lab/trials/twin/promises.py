"""Checks promises 1, 2, 7 and 8 of ARCHITECTURE.md on one play, whatever Pacemaker does."""
from collections.abc import Iterator, Sequence

from twin.comparison import Difference
from twin.observation import Observation, observe
from twin.record import Outcome, Places
from twin.scenario import ALIGN, Impact, Scenario, Step, Verb

CHANGES = ("start", "stop", "promote", "demote", "migrate_to")
CLONES = ("net", "db")


def broken_promises(scenario: Scenario, outcomes: Sequence[Outcome]) -> list[Difference]:
    places = Places()
    return [Difference(number, step.kind, f"promise {promise}", how, "kept")
            for number, (step, outcome) in enumerate(zip(scenario.steps(), outcomes))
            for promise, how in dict(breaches(step, outcome, places)).items()]


def while_right(scenario: Scenario, outcomes: Sequence[Outcome]) -> list[Observation]:
    """Pacemaker is no oracle in a step in which it runs a resource twice. That step is empty."""
    wrong = {each.step for each in broken_promises(scenario, outcomes)
             if each.name == "promise 1" and each.kind != ALIGN}
    return [{} if number in wrong else seen
            for number, seen in enumerate(observe(scenario, outcomes))]


def breaches(step: Step, outcome: Outcome, places: Places) -> Iterator[tuple[int, str]]:
    """`places` is brought to the end of the step."""
    unfenced = {act.place.lower() for act in step.acts if act.verb in (Verb.CUT, Verb.POWER_OFF)}
    at_stake = {name for name, node in exclusive(places) if node.lower() in unfenced}
    for call in outcome.calls:
        places.follow(call)
        holders = [node for name, node in exclusive(places) if name == call.subject]
        if len(holders) > 1:
            yield 1, f"{call.subject} runs on {' and '.join(holders)}"
        unfenced -= {*Outcome(calls=[call]).fenced()}
        if unfenced and call.subject in at_stake and {*map(str.lower, holders)} - unfenced:
            yield 2, f"{call.subject} was recovered before the fencing"
        if step.impact == Impact.NONE and call.action in CHANGES:
            yield 8, f"nobody has asked for the {call.action} of {call.subject}"
    if outcome.trouble or unfenced:
        yield 7, outcome.trouble or "the lost node was not fenced"
    if outcome.fenced() and step.impact != Impact.FENCING:
        yield 8, f"{' and '.join(outcome.fenced())} was fenced"


def exclusive(places: Places) -> list[tuple[str, str]]:
    return [place for place, state in places.items()
            if place[0] not in CLONES or state == "promoted"]
