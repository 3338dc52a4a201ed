"""Steps during which an agent is held: a cause, and another step before the release."""
from collections.abc import Callable
from dataclasses import replace

from twin import fault_steps as faults, node_steps as nodes, resource_steps as resources
from twin.dice import Dice, Kinds
from twin.scenario import ALL, Act, Impact, Step, Verb

# The rarer the resource that an action needs, the heavier it is.
ACTIONS = {"start": 1, "stop": 1, "promote": 1.5, "demote": 1.5, "migrate_to": 4, "notify": 5}
NOTIFICATIONS = ("pre-promote", "post-promote", "pre-demote", "post-demote", "pre-stop",
                 "post-start")
HALF_RESTARTED = "half-restarted"  # the fact that a restart of the promotable clone was held
# None of these waits for the cluster to come to rest.
MEANWHILE: Kinds = {
    faults.crash: 4, faults.kill_unit: 2, faults.lose: 2, nodes.start: 10, nodes.attribute: 2,
    nodes.standby: 1, nodes.end_standby: 4, resources.create: 1, resources.change: 1,
    resources.disable: 1, resources.enable: 3, resources.ban: 1, resources.clean_up: 2,
    resources.maintain: 0.7, resources.option: 0.5, resources.grant: 3, resources.revoke: 6}
# The time that a manager gets to act wrongly. Corosync needs 12 s to report a lost node.
SECONDS: dict[Callable[[Dice], Step], int] = {faults.lose: 18, nodes.start: 12}
USUAL_SECONDS = 5
PARENTS = {"disk": "web", "app": "web", "net": "net-clone", "db": "db-clone"}


def cause(dice: Dice, name: str, action: str) -> Step:
    """A command that returns at once, and leads to the action if the resource runs."""
    top = PARENTS.get(name, name)
    needs = f"{resources.MANAGED} ocf:{name} !disabled:{name} !disabled:{top} !fatal-failure"
    if name == "solo" and "ticket" in dice.facts:
        needs += " granted"
    if action in NOTIFICATIONS:
        needs += " notifications"
    movable = name != "net" and (name != "db" or action.endswith("mote"))
    if action == "migrate_to" or (movable and name != "vm" and dice.random.random() < 0.5):
        role = " --promoted" if name == "db" else ""
        return dice.step(dice.command(f"crm_resource --ban -r {top}{role}"), gives=f"banned:{top}",
                         needs=f"{needs} whole !banned:{top} {dice.no('standby')}")
    port = dice.random.randint(100, 9999)
    midway = HALF_RESTARTED if name == "db" else ""
    return dice.step(dice.command(f"crm_resource -r {name} -p port -v {port}"), needs=needs,
                     gives=f"changed-{name} {midway}")


def held(dice: Dice) -> Step | None:
    """None if the choices do not fit the scenario."""
    action, = dice.random.choices(list(ACTIONS), list(ACTIONS.values()))
    name = (dice.pick("ocf") if action in ("start", "stop")
            else "vm" if action == "migrate_to" else "db")
    action = dice.one_of(*NOTIFICATIONS) if action == "notify" else action
    first = cause(dice, name, action)
    kind, = dice.random.choices(list(MEANWHILE), list(MEANWHILE.values()))
    second = kind(Dice(dice.random, dice.scenario))
    # No monitor would notice a crash of the held resource.
    if f"failed:{name}" in second.gives.split():
        return None
    both = Step([Act(Verb.HOLD, ALL, f"{name}.{action}"), *first.acts, Act(Verb.AWAIT_HELD),
                 *second.acts, Act(Verb.RELEASE, ALL, str(SECONDS.get(kind, USUAL_SECONDS)))],
                f"{first.needs} {second.needs}", f"{first.gives} {second.gives}",
                Impact.ROUTINE if second.impact == Impact.NONE else second.impact)
    return replace(both, kind=kind.__name__.replace("_", "-")) if both.fits(dice.facts) else None
