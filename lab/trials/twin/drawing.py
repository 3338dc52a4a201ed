"""From a seed to a scenario."""
from dataclasses import replace
from random import Random

from twin import fault_steps, node_steps, resource_steps
from twin.configurations import draw_cluster
from twin.dice import Dice
from twin.held_steps import HALF_RESTARTED, held
from twin.scenario import Scenario, Step

STEPS = 15
HELD = 4
HELD_ATTEMPTS = 40  # then the hold is put off, for example until a maintenance has ended
KINDS = resource_steps.KINDS | node_steps.KINDS | fault_steps.KINDS
# These facts follow the name of a step, so that a difference can be accepted only where they hold.
CIRCUMSTANCES = {"bare-corosync", "changed-solo", "changed-vm", "failed-db", "failed-migration",
                 "fatal-failure", "maintenance", "reprobed", "unmanaged"}
RELOADED = "reloaded-"  # and the name of a resource


def draw(seed: int, holds: int = HELD) -> Scenario:
    """At most `holds` of the steps hold an agent."""
    random = Random(seed)
    scenario = draw_cluster(seed, random)
    parts = len(scenario.items)
    due = sorted(random.randrange(STEPS - holds + 1) for _ in range(holds))
    while (drawn := len(scenario.items) - parts) < STEPS:
        attempts = range(HELD_ATTEMPTS if due and due[0] <= drawn else 0)
        step = next(filter(None, (held(Dice(random, scenario)) for _ in attempts)), None)
        if step:
            del due[0]
        else:
            kind, = random.choices(list(KINDS), list(KINDS.values()))
            step = replace(kind(Dice(random, scenario)), kind=kind.__name__.replace("_", "-"))
        scenario = scenario.with_items([*scenario.items, named(step, scenario)])
    return scenario


def named(step: Step, before: Scenario) -> Step:
    """Adds the circumstances to the step's kind."""
    notes = sorted(fact for fact in before.facts()
                   if fact in CIRCUMSTANCES or fact.startswith(RELOADED))
    if HALF_RESTARTED in (*before.facts(), *step.gives.split()):
        notes.append(HALF_RESTARTED)
    if step.held():
        notes.append(f"during {step.held().replace('.', ' ')}")
    return replace(step, kind=" ".join([step.kind.split()[0], *(f"({note})" for note in notes)]))
