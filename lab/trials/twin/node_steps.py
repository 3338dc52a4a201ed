"""What administrators do to nodes. One node at a time is away; `whole` means that none is."""
from twin.dice import Dice, Kinds
from twin.resource_steps import MANAGED, REST
from twin.scenario import ALL, Act, Impact, Step, Verb

START, STOP = "systemctl start pacemaker", "systemctl stop pacemaker"


def away(node: str) -> str:
    return f"!whole !up:{node} down:{node}"


def back(node: str) -> str:
    return f"whole up:{node} !down:{node} !unseen:{node} !bare-corosync"


def leave(dice: Dice, node: str, act: Act) -> Step:
    gives = away(node) + (" bare-corosync" if act.text == STOP else "")
    if "maintenance" in dice.facts:
        return dice.step(act, needs="whole maintenance", gives=f"{gives} unseen:{node}")
    return dice.step(act, needs=f"whole {MANAGED}", gives=gives)


def stop(dice: Dice) -> Step:
    node = dice.pick("up")
    return leave(dice, node, Act(Verb.STOP, node, dice.one_of(
        "pcs cluster stop --force", "crm cluster stop", STOP, "systemctl stop corosync")))


def reboot(dice: Dice) -> Step:
    node = dice.pick("up")
    return leave(dice, node, Act(Verb.REBOOT, node))


def start(dice: Dice) -> Step:
    node = dice.pick("down")
    return dice.step(Act(Verb.START, node, dice.one_of("pcs cluster start", START)),
                     gives=back(node))


def restart_daemons(dice: Dice) -> Step:
    node = dice.pick("up")
    return dice.step(
        Act(Verb.START, node, f"systemctl restart {dice.one_of('corosync', 'pacemaker')}; {START}"),
        needs="whole !unmanaged !sticky", gives=back(node), impact=Impact.UNORDERED)


def standby(dice: Dice) -> Step:
    node = dice.node()
    return dice.step(dice.command(
        f"pcs node standby {node}", f"crm node standby {node}",
        f"crm_standby -N {dice.spelled(node)} -v on"),
        needs=dice.no("standby"), gives=f"standby:{node}")


def end_standby(dice: Dice) -> Step:
    node = dice.pick("standby")
    return dice.step(dice.command(f"pcs node unstandby {node}", f"crm node online {node}",
                                  f"crm_standby -N {node} -D"), gives=f"!standby:{node}")


def maintain_node(dice: Dice) -> Step:
    node = dice.pick("up")
    return dice.step(dice.command(f"pcs node maintenance {node}",
                                  f"crm -F node maintenance {node}"),
                     needs=MANAGED, gives=f"unmanaged maintained:{node}", impact=Impact.NONE)


def ready(dice: Dice) -> Step:
    node = dice.pick("maintained")
    return dice.step(dice.command(f"pcs node unmaintenance {node}", f"crm -F node ready {node}"),
                     gives=f"!unmanaged !maintained:{node}")


def attribute(dice: Dice) -> Step:
    node, color = dice.spelled(dice.pick("up")), dice.one_of("red", "green")
    return dice.step(dice.command(
        f"pcs node attribute {node} color={color}", f"attrd_updater -n color -U {color}",
        f"attrd_updater -N {node} -n color -U {color}",
        f"crm_attribute -N {node} -n color -v {color} -l {dice.one_of('reboot', 'forever')}"))


def remove(dice: Dice) -> Step:
    node = dice.pick("down")
    return dice.step(
        Act(Verb.RUN, node, "pcs cluster destroy"), REST,
        Act(Verb.LIST_NODES, ALL, " ".join(name for name in dice.scenario.nodes if name != node)),
        dice.command("corosync-cfgtool -R"), dice.command(f"crm_node --remove {node} --force"),
        needs=f"{MANAGED} !arbiter",
        gives=f"!down:{node} !standby:{node} removed:{node} !bare-corosync")


def add(dice: Dice) -> Step:
    node = dice.pick("removed")
    return dice.step(Act(Verb.LIST_NODES, ALL, " ".join(dice.scenario.nodes)),
                     dice.command("corosync-cfgtool -R"), Act(Verb.START, node, START),
                     gives=f"{back(node)} !removed:{node}")


def restore(dice: Dice) -> Step:
    """A backup, a change that is regretted, and the way back."""
    node, name = dice.pick("up"), dice.pick("ocf")
    save, load = dice.random.choice((
        ("pcs cluster cib saved.xml", "pcs cluster cib-push saved.xml --config"),
        ("cibadmin -Q -o configuration >saved.xml", "cibadmin -R -o configuration -x saved.xml"),
        ("crm configure save saved.crm", "crm -F configure load replace saved.crm")))
    return dice.step(Act(Verb.RUN, node, save),
                     dice.command(f"crm_resource -r {name} -p port -v 1"), REST,
                     Act(Verb.RUN, node, load), gives=f"changed-{name}")


def restore_stopped(dice: Dice) -> Step:
    return dice.step(
        Act(Verb.RUN, ALL, "pcs config backup saved --force"),
        dice.command("crm_attribute -n stop-all-resources -v true"), REST,
        Act(Verb.STOP, ALL, STOP),
        Act(Verb.RUN, ALL, "systemctl stop corosync; pcs config restore --local saved.tar.bz2"),
        Act(Verb.START, ALL, START),
        needs=f"whole !sticky {MANAGED}", gives="!granted", impact=Impact.UNORDERED)


KINDS: Kinds = {
    stop: 4, reboot: 1, start: 14, restart_daemons: 3, standby: 1.5, end_standby: 7,
    maintain_node: 0.5, ready: 10, attribute: 1.5, remove: 3, add: 15, restore: 1,
    restore_stopped: 0.7}
