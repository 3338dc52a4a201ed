"""Shortens a scenario while it still shows a difference."""
from collections.abc import Callable

from twin.comparison import Difference
from twin.scenario import Scenario


def reduce(scenario: Scenario, found: Difference,
           search: Callable[[Scenario], list[Difference]],
           tries: int) -> tuple[Scenario, Difference]:
    """Drops runs of items from the end to the start, first long runs and then single items."""
    scenario = scenario.until(found.step)
    length = max(1, found.step - 1)
    while length:
        end = len(scenario.items)
        end -= 1 if found.step else 0
        while end > 0 and tries:
            start = max(0, end - length)
            shorter = scenario.with_items([*scenario.items[:start], *scenario.items[end:]])
            if shorter.parts() and shorter.steps()[-1].kind == found.kind:
                tries -= 1
                for again in search(shorter):
                    if (again.kind, again.name) == (found.kind, found.name):
                        scenario, found = shorter.until(again.step), again
                        break
            end = min(start, len(scenario.items) - 1)
        length //= 2
    return scenario, found
