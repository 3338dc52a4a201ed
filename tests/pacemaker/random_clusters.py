"""Draws a cluster from a seed: first its features, then resources, constraints and nodes.

plan-differences.txt names clusters by their seeds, so the order of the draws must stay.
"""
import random
import xml.etree.ElementTree as ET
from collections.abc import Mapping, Sequence

FEATURES = ("attribute-colocation", "bundle", "fencing", "guest", "health", "interleave",
            "migrate", "notify", "on-fail", "priority", "promotable", "remote", "rule", "sets",
            "tag", "template", "ticket", "unique", "utilization")
ROOT = {"validate-with": "pacemaker-3.9", "crm_feature_set": "3.16.1", "admin_epoch": "0",
        "epoch": "1", "num_updates": "1", "have-quorum": "1", "dc-uuid": "1",
        "execution-date": "1790000100"}


def add(parent: ET.Element, tag: str, **attributes: object) -> ET.Element:
    """Adds an element. In the names of attributes `_` stands for `-`, and `class_` for `class`."""
    return ET.SubElement(parent, tag, {name.rstrip("_").replace("_", "-"): str(value)
                                       for name, value in attributes.items()})


def settings(parent: ET.Element, tag: str, id_: str, values: Mapping[str, object]) -> None:
    if values:
        block = add(parent, tag, id=id_)
        for name, value in values.items():
            add(block, "nvpair", id=f"{id_}-{name}", name=name, value=value)


def agent(parent: ET.Element, name: str, kind: str, tag: str = "primitive") -> ET.Element:
    return add(parent, tag, id=name, class_="ocf", provider="pacemaker", type=kind)


class RandomCluster:
    def __init__(self, seed: int) -> None:
        self.draw = random.Random(seed)
        self.features = {feature for feature in FEATURES if self.draw.random() < 0.3}
        self.nodes = [f"n{i + 1}" for i in range(self.draw.randint(2, 5))]
        self.hosts = list(self.nodes)  # with remote and guest nodes
        self.top: list[str] = []  # the resources that a constraint may name
        self.promotable: dict[str, str] = {}  # the primitive of each clone or bundle with roles
        self.count = 0
        self.root = ET.Element("cib", ROOT)
        self.configuration = add(self.root, "configuration")
        self.options = add(add(self.configuration, "crm_config"), "cluster_property_set",
                           id="options")
        self.node_list = add(self.configuration, "nodes")
        self.resources = add(self.configuration, "resources")
        self.constraints = add(self.configuration, "constraints")
        self.add_resources()
        self.add_features()
        self.add_constraints()
        self.add_nodes()
        self.add_options()

    def has(self, feature: str, chance: float = 1.0) -> bool:
        return feature in self.features and self.draw.random() < chance

    def next_id(self, prefix: str) -> str:
        self.count += 1
        return f"{prefix}{self.count}"

    def some(self, *choices: tuple[float, str, Sequence[object]]) -> dict[str, object]:
        """Draws settings. Each choice has a probability, a name and the possible values."""
        return {name: self.draw.choice(values) for chance, name, values in choices
                if self.draw.random() < chance}

    def fence_policy(self) -> list[str]:
        return ["fence"] if "fencing" in self.features else []

    def primitive(self, parent: ET.Element, roles: bool = False) -> str:
        name = self.next_id("r")
        made = agent(parent, name, "Stateful" if roles else "Dummy")
        settings(made, "meta_attributes", f"{name}-meta", self.some(
            (0.5 * self.has("migrate"), "allow-migrate", ["true"]),
            (0.4 * self.has("priority"), "priority", [1, 5, 10]),
            (0.15, "migration-threshold", [1, 2, 3]),
            (0.15, "failure-timeout", ["60s", "10min", "1h"]),
            (0.07, "target-role", ["Stopped", "Started"]),
            (0.06, "is-managed", ["false"]), (0.06, "critical", ["false"]),
            (0.1, "resource-stickiness", [0, 1, 100, "INFINITY"]),
            (0.05, "multiple-active", ["block", "stop_only", "stop_unexpected"])))
        settings(made, "utilization", f"{name}-needs",
                 self.some((0.7 * self.has("utilization"), "memory", [512, 1024, 2048])))
        operations = add(made, "operations")
        for interval, role in [("10s", "Master"), ("11s", "Slave")] if roles else [("10s", "")]:
            monitor = add(operations, "op", id=f"{name}-monitor-{interval}", name="monitor",
                          interval=interval, timeout="20s")
            if role:
                monitor.set("role", role)
            if interval == "10s" and self.has("on-fail", 0.4):
                policies = ["block", "stop", "standby", "ignore", "restart"] + ["demote"] * roles
                monitor.set("on-fail", self.draw.choice(policies + self.fence_policy()))
        return name

    def group(self, parent: ET.Element, size: int) -> str:
        name = self.next_id("g")
        made = add(parent, "group", id=name)
        for _ in range(size):
            self.primitive(made)
        return name

    def clone(self, promotable: bool) -> str:
        name, nodes = self.next_id("c"), len(self.nodes)
        made = add(self.resources, "clone", id=name)
        values = self.some((0.7 * self.has("interleave"), "interleave", ["true"]),
                           (0.5 * self.has("notify"), "notify", ["true"]),
                           (0.25, "clone-max", range(1, nodes + 1)), (0.1, "clone-min", [2]))
        if promotable:
            values["promotable"] = "true"
            values |= self.some((0.2, "promoted-max", [2]))
        elif self.has("unique", 0.4):
            values |= {"globally-unique": "true", "clone-node-max": self.draw.choice([1, 2]),
                       "clone-max": self.draw.randint(1, nodes + 1)}
        settings(made, "meta_attributes", f"{name}-meta", values)
        if promotable:
            self.promotable[name] = self.primitive(made, roles=True)
        elif self.draw.random() < 0.3:
            self.group(made, 2)
        else:
            self.primitive(made)
        return name

    def bundle(self) -> str:
        roles = self.draw.random() < 0.4
        made = add(self.resources, "bundle", id="b")
        add(made, "podman", image="registry.example/b:1", replicas=self.draw.randint(1, 3),
            promoted_max=int(roles))
        addresses: dict[str, str] = self.draw.choice(
            [{}, {"ip_range_start": "192.0.2.10", "host_interface": "eth0"}])
        add(made, "network", control_port=3121, **addresses)
        name = self.primitive(made, roles)
        if roles:
            self.promotable["b"] = name
        return "b"

    def add_resources(self) -> None:
        for _ in range(self.draw.randint(3, 7)):
            kind = self.draw.random()
            if kind < 0.4:
                self.top.append(self.primitive(self.resources))
            elif kind < 0.65:
                self.top.append(self.group(self.resources, self.draw.randint(2, 4)))
            else:
                self.top.append(self.clone(kind > 0.85 and "promotable" in self.features))

    def add_features(self) -> None:
        if "template" in self.features:
            operations = add(agent(self.resources, "t", "Dummy", "template"), "operations")
            add(operations, "op", id="t-monitor", name="monitor", interval="15s")
            for name in ("t1", "t2"):
                add(self.resources, "primitive", id=name, template="t")
                self.top.append(name)
        if "remote" in self.features:
            agent(self.resources, "remote1", "remote")
            self.hosts.append("remote1")
        if "guest" in self.features:
            settings(agent(self.resources, "vm1", "Dummy"), "meta_attributes", "vm1-meta",
                     {"remote-node": "guest1"})
            self.hosts.append("guest1")
            self.top.append("vm1")
        if "bundle" in self.features:
            self.top.append(self.bundle())
        if "fencing" in self.features:
            add(self.resources, "primitive", id="power", class_="stonith", type="fence_xvm")

    def add_constraints(self) -> None:
        for _ in range(self.draw.randint(1, len(self.top) + 1)):
            kind, name = self.draw.random(), self.next_id("k")
            later = self.draw.randrange(len(self.top))
            if kind < 0.3 or later == 0:
                self.location(name, self.top[later])
            elif kind > 0.85 and "sets" in self.features and len(self.top) > 2:
                self.sets(name)
            elif kind < 0.6:
                self.colocation(name, self.top[later], self.top[self.draw.randrange(later)])
            else:
                self.order(name, self.top[self.draw.randrange(later)], self.top[later])
        if "ticket" in self.features:
            add(self.constraints, "rsc_ticket", id="ticket", rsc=self.draw.choice(self.top),
                ticket="T",
                loss_policy=self.draw.choice(["stop", "freeze", "demote", *self.fence_policy()]))
        if "tag" in self.features and len(self.top) > 1:
            tag = add(add(self.configuration, "tags"), "tag", id="tagged")
            for name in self.draw.sample(self.top, 2):
                add(tag, "obj_ref", id=name)
            add(self.constraints, "rsc_location", id="tag-location", rsc="tagged",
                node=self.draw.choice(self.nodes), score=200)

    def order(self, name: str, first: str, then: str) -> None:
        made = add(self.constraints, "rsc_order", id=name, first=first, then=then,
                   kind=self.draw.choice(["Mandatory", "Mandatory", "Optional", "Serialize"]))
        if first in self.promotable and self.draw.random() < 0.7:
            made.attrib |= {"first-action": "promote", "then-action": "start"}
        if self.draw.random() < 0.15:
            made.set("symmetrical", "false")

    def location(self, name: str, resource: str) -> None:
        score = self.draw.choice(["INFINITY", "-INFINITY", 100, 50, -50])
        made = add(self.constraints, "rsc_location", id=name, rsc=resource)
        if not self.has("rule", 0.6):
            made.attrib |= {"node": self.draw.choice(self.hosts), "score": str(score)}
            return
        rule = add(made, "rule", id=f"{name}-rule", score=score)
        if resource in self.promotable and self.draw.random() < 0.6:
            rule.set("role", "Master")
        if self.draw.random() < 0.7:
            attribute, value = self.draw.choice([("#uname", self.draw.choice(self.nodes)),
                                                 ("site", self.draw.choice("ab"))])
            add(rule, "expression", id=f"{name}-e", attribute=attribute,
                operation=self.draw.choice(["eq", "ne"]), value=value)
        else:
            date = add(rule, "date_expression", id=f"{name}-d", operation="date_spec")
            add(date, "date_spec", id=f"{name}-s",
                hours=self.draw.choice(["8-17", "0-23", "20-22"]), weekdays="1-5")

    def colocation(self, name: str, dependent: str, primary: str) -> None:
        score = self.draw.choice(["INFINITY", "INFINITY", "INFINITY", "-INFINITY", 100, -100, 1000])
        made = add(self.constraints, "rsc_colocation", id=name, rsc=dependent, with_rsc=primary,
                   score=score)
        if primary in self.promotable and self.draw.random() < 0.7:
            made.set("with-rsc-role", self.draw.choice(["Master", "Master", "Slave"]))
        if self.has("attribute-colocation", 0.4):
            made.set("node-attribute", "site")

    def sets(self, name: str) -> None:
        """Three resources in two sets. Later ones depend on earlier ones, so there is no cycle."""
        kind, values = self.draw.choice([("rsc_colocation", {"score": "INFINITY"}),
                                         ("rsc_order", {"kind": "Mandatory"})])
        places = sorted(self.draw.sample(range(len(self.top)), 3), reverse=kind == "rsc_colocation")
        made = add(self.constraints, kind, id=name, **values)
        for i, part in enumerate((places[:1], places[1:])):
            block = add(made, "resource_set", id=f"{name}-{i}",
                        sequential=self.draw.choice(["true", "false"]))
            for place in part:
                add(block, "resource_ref", id=self.top[place])

    def add_nodes(self) -> None:
        status = add(self.root, "status")
        for number, name in enumerate(self.nodes, 1):
            node = add(self.node_list, "node", id=number, uname=name)
            settings(node, "instance_attributes", f"{name}-attributes", {"site": "ab"[number % 2]})
            if "utilization" in self.features:
                settings(node, "utilization", f"{name}-room",
                         {"memory": self.draw.choice([2048, 4096])})
            state = add(status, "node_state", id=number, uname=name, crmd="online", join="member",
                        expected="member")
            state.set("in_ccm", "true")
            values = self.some(*((0.8, f"master-{inner}", [5, 10, 100, 1000])
                                 for inner in self.promotable.values()))
            if self.has("health", 0.4):
                values["#health-disk"] = self.draw.choice(["red", "yellow", "green"])
            settings(add(state, "transient_attributes", id=number), "instance_attributes",
                     f"status-{number}", values)
        if "ticket" in self.features:
            add(add(status, "tickets"), "ticket_state", id="T",
                granted=self.draw.choice(["true", "false"]))

    def add_options(self) -> None:
        values = self.some((0.15, "no-quorum-policy", ["ignore", "freeze", "demote"]),
                           (0.1, "start-failure-is-fatal", ["false"]))
        values["stonith-enabled"] = "true" if "fencing" in self.features else "false"
        if "utilization" in self.features:
            values["placement-strategy"] = self.draw.choice(["utilization", "balanced", "minimal"])
        if "health" in self.features:
            values["node-health-strategy"] = self.draw.choice(
                ["migrate-on-red", "only-green", "progressive", "custom"])
        for name, value in values.items():
            add(self.options, "nvpair", id=f"options-{name}", name=name, value=value)
        settings(add(self.configuration, "rsc_defaults"), "meta_attributes", "defaults",
                 {"resource-stickiness": self.draw.choice([0, 0, 1, 100, 1000])})
