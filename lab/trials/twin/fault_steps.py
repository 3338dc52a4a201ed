"""Failing agents and lost nodes."""
from twin.dice import Dice, Kinds
from twin.node_steps import START, away
from twin.resource_steps import MANAGED, REST, by_agent
from twin.scenario import ALL, Act, Impact, Step, Verb

NOT_CONFIGURED = "6"  # bans a resource from all nodes
REPAIR = Act(Verb.INJECT, ALL, "rm -f /run/twin/*.fails-*")


def victim(dice: Dice) -> tuple[str, str]:
    """A resource, and where it fails. Instances that fail at once would race."""
    name = dice.pick("ocf")
    return name, dice.pick("up") if f"has:{name}-clone" in dice.facts else ALL


def failed(name: str) -> str:
    """The second fact outlasts a clean-up, which may have been for another node."""
    return f"failed:{name} failed-{name}"


def crash(dice: Dice) -> Step:
    name, place = victim(dice)
    return dice.step(Act(Verb.INJECT, place, by_agent(name, "crash")), needs="!maintenance",
                     gives=failed(name))


def kill_unit(dice: Dice) -> Step:
    return dice.step(Act(Verb.INJECT, ALL, "! systemctl is-active recorded@unit"
                         " || kill -9 $(systemctl show -P MainPID recorded@unit)"),
                     needs="has:unit !maintenance", gives="failed:unit")


def fail_start(dice: Dice) -> Step:
    name, place = victim(dice)
    status = dice.one_of("1", "1", "5", NOT_CONFIGURED)
    fatal = " fatal-failure" if status == NOT_CONFIGURED else ""
    arm = f"echo {status} >/run/twin/{name}.fails-start"
    return dice.step(Act(Verb.INJECT, dice.one_of(place, dice.pick("up")), arm),
                     Act(Verb.INJECT, place, by_agent(name, "crash")), REST, REPAIR,
                     needs=MANAGED, gives=failed(name) + fatal)


def fail_migration(dice: Dice) -> Step:
    action = dice.one_of("migrate_to", "migrate_from")
    return dice.step(Act(Verb.INJECT, ALL, f"echo 1 >/run/twin/vm.fails-{action}"),
                     dice.command("crm_resource --move -r vm"), REST, REPAIR,
                     needs=f"has:vm {MANAGED}", gives="failed:vm banned:vm failed-migration")


def fail_stop(dice: Dice) -> Step:
    """The node is fenced, and is started again."""
    name, place = victim(dice)
    arm = f"! grep -sv stopped /run/twin/{name} || echo 1 >/run/twin/{name}.fails-stop"
    return dice.step(Act(Verb.INJECT, place, f"{arm}; {by_agent(name, 'crash')}"), REST, REPAIR,
                     Act(Verb.START, ALL, START), needs=f"whole {MANAGED}", impact=Impact.FENCING)


def lose(dice: Dice) -> Step:
    """The cable is cut only where no race of fencings follows."""
    node = dice.pick("up")
    ways = [Act(Verb.POWER_OFF, node)]
    if len(dice.scenario.nodes) > 2:
        ways.append(Act(Verb.CUT, node))
    return dice.step(dice.random.choice(ways), needs=f"power whole {MANAGED}", gives=away(node),
                     impact=Impact.FENCING)


def fence(dice: Dice) -> Step:
    node = dice.pick("up")
    order = dice.one_of(f"pcs stonith fence {node}", f"stonith_admin --reboot {dice.spelled(node)}",
                        f"crm -F node fence {node}")
    return dice.step(Act(Verb.RUN, dice.pick("up", but=node), order),
                     needs=f"power whole {MANAGED}", gives=away(node), impact=Impact.FENCING)


KINDS: Kinds = {crash: 2, kill_unit: 1, fail_start: 2, fail_migration: 1, fail_stop: 0.7, lose: 1.5,
                fence: 1}
