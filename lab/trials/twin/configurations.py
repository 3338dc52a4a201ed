"""Draws a cluster and its first configuration.

Each resource scores each node differently, so that a correct manager has no choice of a place.
"""
from collections.abc import Iterator, Sequence
from random import Random

from harness.machines import table
from harness.web_cluster import primitive
from twin.scenario import Act, Scenario, Step, Verb

AGENT = "ocf:twin:Recorder"
MONITOR_SECONDS = 2
NAMES = (("alpha", "beta", "gamma"), ("Alpha", "BETA", "gamma"),
         ("db-1.example", "DB-2.example", "db-3.example"))


def draw_cluster(seed: int, random: Random) -> Scenario:
    nodes = list(random.choice(NAMES)[:random.choice((2, 3))])
    hosts = random.choice((nodes, [f"host{number + 1}" for number in range(len(nodes))]))
    return Scenario(seed, nodes, hosts, random.random() < 0.25).with_items(
        [*fencing(random, nodes), *defaults(random), *resources(random, nodes),
         *constraints(random)])


def pairs(tag: str, name: str, values: dict[str, str]) -> str:
    inner = "".join(f"<nvpair id='{name}-{key}' name='{key}' value='{value}'/>"
                    for key, value in values.items())
    return f"<{tag} id='{name}'>{inner}</{tag}>"


def meta(name: str, **values: str) -> str:
    return pairs("meta_attributes", f"{name}-meta_attributes",
                 {key.replace("_", "-"): value for key, value in values.items()})


def part(section: str, xml: str, needs: str = "", gives: str = "") -> Step:
    return Step([Act(Verb.CONFIGURE, section, xml)], needs, gives)


def preferences(random: Random, resource: str, nodes: Sequence[str]) -> str:
    scores = random.sample(range(100, 5000, 50), len(nodes))
    return "".join(f"<rsc_location id='{resource}-likes-{number}' rsc='{resource}' node='{node}'"
                   f" score='{scores[number]}'/>" for number, node in enumerate(nodes))


def fencing(random: Random, nodes: Sequence[str]) -> Iterator[Step]:
    plugs = ";".join(f"{node}:{row[2]}" for node, row in zip(nodes, table()))
    agent = "stonith:fence_recorder"
    yield part("resources", primitive("power", agent, monitor="1h", pcmk_host_map=plugs),
               gives="power")
    if random.random() < 0.4:
        board = primitive("board", agent, monitor="1h", pcmk_host_map=plugs,
                          broken=random.choice(("yes", "no")))
        levels = "".join(
            f"<fencing-level id='level-{number}-{index}' target='{node}' index='{index}'"
            f" devices='{device}'/>" for number, node in enumerate(nodes)
            for index, device in ((1, "board"), (2, "power")))
        yield Step([Act(Verb.CONFIGURE, "resources", board),
                    Act(Verb.CONFIGURE, "fencing-topology", levels)], "power")


def defaults(random: Random) -> Iterator[Step]:
    yield part("op_defaults", meta("op_defaults", timeout="60s"))
    sticky = random.random() < 0.5
    yield part("rsc_defaults", meta("rsc_defaults", resource_stickiness="20000" if sticky else "1",
                                    migration_threshold=random.choice(("1", "2", "INFINITY"))),
               gives="sticky" if sticky else "")
    if random.random() < 0.4:
        yield part("alerts", "<alert id='pager' path='/usr/lib/twin/alert'>"
                             "<recipient id='pager-duty' value='duty'/></alert>")


def resources(random: Random, nodes: Sequence[str]) -> Iterator[Step]:
    """`has` is any resource, `top` has no parent, `ocf` has the agent, `single` runs once."""
    def service(name: str, agent: str = AGENT, more: str = "", **values: str) -> str:
        parameters = {"port": "80", "level": "1"} if agent == AGENT else {}
        xml = primitive(name, agent, more, f"{MONITOR_SECONDS}s", **parameters)
        return xml.replace("<operations>", meta(name, **values) + "<operations>") if values else xml

    def placed(name: str, xml: str, gives: str) -> Step:
        return Step([Act(Verb.CONFIGURE, "resources", xml),
                     Act(Verb.CONFIGURE, "constraints", preferences(random, name, nodes))],
                    "power", f"has:{name} top:{name} single:{name} {gives}")

    def cloned(name: str, more: str = "", **values: str) -> Step:
        options = meta(f"{name}-clone", interleave="true", **values)
        notified = " notifications" if values.get("notify") == "true" else ""
        return part("resources",
                    f"<clone id='{name}-clone'>{options}{service(name, more=more)}</clone>",
                    "power", f"has:{name}-clone top:{name}-clone ocf:{name}{notified}")

    yield placed("solo", service("solo"), "ocf:solo")
    yield from random.sample([
        placed("web", f"<group id='web'>{service('disk')}{service('app')}</group>",
               "has:disk has:app ocf:disk ocf:app"),
        placed("unit", service("unit", "systemd:recorded@unit"), ""),
        placed("vm", service("vm", allow_migrate="true"), "ocf:vm"),
        cloned("net"),
        cloned("db", "<op id='db-promoted' name='monitor' interval='1s' role='Promoted'/>",
               promotable="true", notify=random.choice(("true", "false"))),
    ], random.randint(2, 4))


def constraints(random: Random) -> Iterator[Step]:
    for xml, needs, gives in random.sample([
        ("<rsc_order id='net-first' first='net-clone' then='web'/>", "has:net-clone has:web", ""),
        ("<rsc_order id='solo-first' first='solo' then='unit'/>", "has:solo has:unit", ""),
        ("<rsc_colocation id='apart' rsc='vm' with-rsc='solo' score='-INFINITY'/>",
         "has:vm has:solo", ""),
        ("<rsc_colocation id='with-db' rsc='web' with-rsc='db-clone' with-rsc-role='Promoted'"
         " score='INFINITY'/><rsc_order id='db-first' first='db-clone' first-action='promote'"
         " then='web' then-action='start'/>", "has:web has:db-clone", ""),
        ("<rsc_ticket id='site' rsc='solo' ticket='site' loss-policy='stop'/>", "has:solo",
         "ticket"),
        ("<rsc_location id='healthy' rsc='solo'><rule id='healthy-rule' score='-INFINITY'>"
         "<expression id='healthy-test' attribute='color' operation='eq' value='red'/></rule>"
         "</rsc_location>", "has:solo", ""),
    ], 3):
        yield part("constraints", xml, needs, gives)
