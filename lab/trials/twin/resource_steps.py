"""What administrators do to resources and to the configuration."""
from twin.configurations import AGENT, MONITOR_SECONDS, preferences
from twin.dice import Dice, Kinds
from twin.scenario import ALL, Act, Impact, Step, Verb

REST = Act(Verb.REST)
MANAGED = "!maintenance !unmanaged"


def by_agent(resource: str, action: str) -> str:
    return f"OCF_RESOURCE_INSTANCE={resource} /usr/lib/twin/Recorder {action}"


def set_role(dice: Dice, name: str, role: str) -> Act:
    pcs, crm = ("enable", "start") if role == "Started" else ("disable", "stop")
    return dice.command(f"pcs resource {pcs} {name}", f"crm -F resource {crm} {name}",
                        f"crm_resource -r {name} --meta -p target-role -v {role}")


def create(dice: Dice) -> Step:
    name, monitor = dice.one_of("extra", "solo"), f"op monitor interval={MONITOR_SECONDS}s"
    places = preferences(dice.random, name, dice.scenario.nodes)
    return dice.step(
        dice.command(f"pcs resource create {name} {AGENT} port=81 {monitor} --disabled",
                     f"crm -F configure primitive {name} {AGENT} params port=81 {monitor}"
                     " meta target-role=Stopped"),
        dice.command(f'cibadmin --create -o constraints -X "<constraints>{places}</constraints>"'),
        set_role(dice, name, "Started"),
        needs=f"power !has:{name}", gives=f"has:{name} top:{name} single:{name} ocf:{name}")


def delete(dice: Dice) -> Step:
    name = dice.pick("single", but="web")
    kinds = ("has", "top", "single", "ocf", "disabled", "banned", "failed", "secret")
    return dice.step(
        dice.command(f"pcs resource delete {name}", f"pcs resource delete {name} --force",
                     f"crm -w resource stop {name} && crm configure delete {name}"),
        needs=MANAGED, gives=" ".join(f"!{kind}:{name}" for kind in kinds))


def change(dice: Dice) -> Step:
    name, key, value = dice.pick("ocf"), dice.one_of("port", "level"), dice.random.randint(2, 99)
    return dice.step(dice.command(
        f"pcs resource update {name} {key}={value}", f"crm resource param {name} set {key} {value}",
        f"crm_resource -r {name} -p {key} -v {value}", f"crm_resource -r {name} -d {key}"),
        gives=f"reloaded-{name}" if key == "level" else f"changed-{name}")


def retime(dice: Dice) -> Step:
    name = dice.pick("ocf", but="db")
    return dice.step(dice.command(
        f"pcs resource update {name} op monitor interval=1s timeout=70s",
        f"pcs resource update {name} op monitor interval={MONITOR_SECONDS}s timeout=80s",
        f"pcs resource update {name} op start timeout=90s",
        "pcs resource op defaults update timeout=75s"), impact=Impact.NONE)


def regroup(dice: Dice) -> Step:
    return dice.step(dice.command("pcs resource group add web disk --after app",
                                  "pcs resource group add web disk --before app"), needs="has:web")


def disable(dice: Dice) -> Step:
    name = dice.pick("has")
    return dice.step(set_role(dice, name, "Stopped"), gives=f"disabled:{name}")


def enable(dice: Dice) -> Step:
    name = dice.pick("disabled")
    return dice.step(set_role(dice, name, "Started"), gives=f"!disabled:{name}")


def restart(dice: Dice) -> Step:
    name = dice.pick("has")
    return dice.step(dice.command(f"pcs resource restart {name}",
                                  f"crm_resource --restart -r {name}"), needs=MANAGED)


def move(dice: Dice) -> Step:
    name, node = dice.pick("single"), dice.spelled(dice.node())
    return dice.step(dice.command(
        f"pcs resource move {name} {node}", f"crm resource move {name} {node}",
        f"crm_resource --move -r {name} -N {node}", f"crm_resource --move -r {name}"),
        gives=f"banned:{name}")


def ban(dice: Dice) -> Step:
    name, node = dice.pick("top"), dice.spelled(dice.node())
    role = dice.one_of("", " --promoted") if name == "db-clone" else ""
    return dice.step(dice.command(
        f"pcs resource ban {name} {node}{role}", f"crm_resource --ban -r {name} -N {node}{role}",
        f"pcs constraint location {name} avoids {node}",
        f"crm -F configure location not-{name} {name} -inf: {node}"), gives=f"banned:{name}")


def clear(dice: Dice) -> Step:
    name = dice.pick("banned")
    return dice.step(dice.command(f"pcs resource clear {name}", f"crm resource clear {name}",
                                  f"crm_resource --clear -r {name}"),
                     gives=f"!banned:{name}")


def clean_up(dice: Dice) -> Step:
    name = dice.pick("failed")
    return dice.step(dice.command(
        f"pcs resource cleanup {name}", f"crm resource cleanup {name}", "crm_resource --cleanup",
        f"crm_resource --cleanup -r {name} -N {dice.node()}"), gives=f"!failed:{name} reprobed")


def refresh(dice: Dice) -> Step:
    name = dice.pick("has")
    return dice.step(dice.command(f"pcs resource refresh {name}", f"crm resource refresh {name}",
                                  f"crm_resource --refresh -r {name} -N {dice.node()}"),
                     gives="reprobed")


def refresh_all(dice: Dice) -> Step:
    dice.pick("unseen")
    return dice.step(dice.command("pcs resource refresh --force", "crm_resource --refresh"),
                     needs="whole", gives=f"{dice.no('unseen')} reprobed")


def set_option(dice: Dice, name: str, value: str) -> Act:
    return dice.command(f"pcs property set {name}={value}", f"crm_attribute -n {name} -v {value}",
                        f"crm -F configure property {name}={value}")


def option(dice: Dice) -> Step:
    setting = dice.one_of("batch-limit=5", "stonith-timeout=90s", "no-quorum-policy=freeze",
                          "start-failure-is-fatal=false", "stonith-action=off")
    return dice.step(set_option(dice, *setting.split("=")), impact=Impact.NONE)


def maintain(dice: Dice) -> Step:
    return dice.step(set_option(dice, "maintenance-mode", "true"), needs=MANAGED,
                     gives="maintenance", impact=Impact.NONE)


def end_maintenance(dice: Dice) -> Step:
    """`unseen` nodes may run what the cluster does not know of."""
    return dice.step(set_option(dice, "maintenance-mode", "false"),
                     needs=f"maintenance {dice.no('unseen')}", gives="!maintenance")


def move_by_hand(dice: Dice) -> Step:
    node = dice.node()
    return dice.step(Act(Verb.INJECT, ALL, by_agent("solo", "crash")),
                     Act(Verb.INJECT, node, by_agent("solo", "start")),
                     needs="maintenance has:solo", gives=f"unseen:{node}")


def unmanage(dice: Dice) -> Step:
    name = dice.pick("top")
    return dice.step(
        dice.command(f"pcs resource unmanage {name}", f"pcs resource unmanage {name} --monitor",
                     f"crm -F resource unmanage {name}"),
        needs=MANAGED, gives=f"unmanaged unmanaged:{name}", impact=Impact.NONE)


def manage(dice: Dice) -> Step:
    name = dice.pick("unmanaged")
    return dice.step(dice.command(f"pcs resource manage {name} --monitor"),
                     gives=f"!unmanaged !unmanaged:{name}")


def secret(dice: Dice) -> Step:
    name = dice.pick("ocf")
    return dice.step(dice.command(f"cibsecret set {name} token sesame"), needs="whole",
                     gives=f"secret:{name} changed-{name}")


def reveal(dice: Dice) -> Step:
    name = dice.pick("secret")
    return dice.step(dice.command(f"cibsecret unstash {name} token",
                                  f"cibsecret delete {name} token"),
                     needs="whole", gives=f"!secret:{name}")


def grant(dice: Dice) -> Step:
    return dice.step(dice.command("crm_ticket -t site --grant --activate --force"),
                     needs="ticket !granted", gives="granted")


def revoke(dice: Dice) -> Step:
    return dice.step(dice.command("crm_ticket -t site --revoke --force",
                                  "crm_ticket -t site --standby"),
                     needs="granted", gives="!granted")


def look(dice: Dice) -> Step:
    name, node = dice.pick("has"), dice.spelled(dice.node())
    questions = (
        "pcs status --full", "pcs config", "crm status", "crm_verify -L", "crm_simulate -Ls",
        f"crm_failcount -G -r {name} -N {node}", f"crm_resource --why -r {name} -N {node}",
        f"crm_standby -G -N {node}", f"attrd_updater -Q -n color -N {node}", "crm_node -l",
        f"crm_attribute -G -n color -N {node}", f"stonith_admin --list {node}",
        f"crm_resource --locate -r {name}", f"crm_resource --list-operations -N {node}")
    return dice.step(*(dice.command(*questions) for _ in range(4)), impact=Impact.NONE)


KINDS: Kinds = {
    create: 2, delete: 1, change: 2, retime: 1, regroup: 0.5, disable: 1, enable: 5, restart: 1,
    move: 2, ban: 2, clear: 3, clean_up: 7, refresh: 1.5, refresh_all: 10, option: 1, maintain: 1,
    end_maintenance: 10, move_by_hand: 8, unmanage: 1, manage: 10, secret: 1, reveal: 1, grant: 15,
    revoke: 1, look: 1}
