"""The step that brings two clusters to one state after they have gone different ways."""
from twin.comparison import Comparison
from twin.drawing import named
from twin.node_steps import START
from twin.resource_steps import REST, by_agent
from twin.scenario import ALIGN, ALL, Act, Impact, Scenario, Step, Verb

END_SERVICES = ("systemctl stop recorded@unit; systemctl reset-failed;"
                f" for name in $(ls /run/twin | grep -vF .); do {by_agent('$name', 'crash')}; done")


def alignment(scenario: Scenario) -> Step:
    """Ends all services by hand and erases their history, so that the configuration decides."""
    facts = scenario.facts()
    up = [node for node in scenario.nodes if f"up:{node}" in facts]

    def maintenance(wanted: bool) -> Act:
        return Act(Verb.INJECT, up[0],
                   f"crm_attribute -n maintenance-mode -v {str(wanted).lower()}")

    return Step([
        # Pacemaker would wait for the probes of a node that runs only Corosync.
        *(Act(Verb.START, node, START) if node in up
          else Act(Verb.INJECT, node, "systemctl stop corosync") for node in scenario.nodes),
        REST, maintenance(True), REST, Act(Verb.INJECT, ALL, END_SERVICES),
        *(Act(Verb.INJECT, node, "attrd_updater -n master-db -D") for node in up),
        Act(Verb.RUN, up[0], "crm_resource --refresh"), REST, maintenance("maintenance" in facts),
    ], gives="!bare-corosync", impact=Impact.UNORDERED, kind=ALIGN)


def next_alignment(scenario: Scenario, found: Comparison) -> int | None:
    """The step after which one is due. A single step that is left is not worth another play."""
    kinds = [step.kind for step in scenario.steps()]
    return next((step for step in found.partings if not found.unlisted and step + 2 < len(kinds)
                 and ALIGN not in kinds[step:step + 2]), None)


def aligned(scenario: Scenario, after: int) -> Scenario:
    """The scenario with an alignment after a step."""
    before = scenario.until(after)
    result = before.with_items([*before.items, alignment(before)])
    for step in scenario.items[len(before.items):]:
        result = result.with_items(
            [*result.items, step if step.kind == ALIGN else named(step, result)])
    return result
