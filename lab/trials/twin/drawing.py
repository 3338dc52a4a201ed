"""From a seed to a scenario."""
from dataclasses import replace
from random import Random

from twin import fault_steps, node_steps, resource_steps
from twin.configurations import draw_cluster
from twin.dice import Dice
from twin.scenario import Scenario

STEPS = 15
KINDS = resource_steps.KINDS | node_steps.KINDS | fault_steps.KINDS


def draw(seed: int) -> Scenario:
    random = Random(seed)
    scenario = draw_cluster(seed, random)
    length = len(scenario.items) + STEPS
    while len(scenario.items) < length:
        kind, = random.choices(list(KINDS), list(KINDS.values()))
        step = replace(kind(Dice(random, scenario)), kind=kind.__name__.replace("_", "-"))
        scenario = scenario.with_items([*scenario.items, step])
    return scenario
