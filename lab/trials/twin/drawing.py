"""From a seed to a scenario."""
from dataclasses import replace
from random import Random

from twin import fault_steps, node_steps, resource_steps
from twin.configurations import draw_cluster
from twin.dice import Dice
from twin.scenario import Scenario

STEPS = 15
KINDS = resource_steps.KINDS | node_steps.KINDS | fault_steps.KINDS
# These facts follow the name of a step, so that a difference can be accepted only where they hold.
CIRCUMSTANCES = {"bare-corosync", "failed-db", "failed-migration", "fatal-failure",
                 "maintenance", "reloaded-db", "reprobed", "unmanaged"}


def draw(seed: int) -> Scenario:
    random = Random(seed)
    scenario = draw_cluster(seed, random)
    length = len(scenario.items) + STEPS
    while len(scenario.items) < length:
        kind, = random.choices(list(KINDS), list(KINDS.values()))
        name = " ".join([kind.__name__.replace("_", "-"),
                         *(f"({fact})" for fact in sorted(scenario.facts() & CIRCUMSTANCES))])
        step = replace(kind(Dice(random, scenario)), kind=name)
        scenario = scenario.with_items([*scenario.items, step])
    return scenario
