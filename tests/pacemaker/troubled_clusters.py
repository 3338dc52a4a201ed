"""Draws a small cluster from a seed, in the middle of some trouble.

Its histories are written, not simulated. So it can be in states that no plan leads to: with failed
and pending operations, half a migration, a resource that runs twice, or a guest that is lost.
"""
import random
import xml.etree.ElementTree as ET
from collections.abc import Mapping
from dataclasses import dataclass

NOW = 1_700_000_200
AGENT = {"class": "ocf", "provider": "test", "type": "Dummy"}
DEVICE = {"class": "stonith", "type": "fence_test"}
CONNECTION = {"class": "ocf", "provider": "pacemaker", "type": "remote"}
UP = {"in_ccm": "true", "crmd": "online", "join": "member", "expected": "member"}

# The digests of no parameters: of an operation that runs once, and of a monitor with its timeout.
ONCE = "f2317cad3d54cec5d7d7aa7d0bf35cf8"
RECURRING = "4811cef7f7f94e3a35a70be7916cb2fd"

# Settings, each with its values and its probability.
Choices = Mapping[str, tuple[list[str], float]]
CLUSTER_OPTIONS: Choices = {
    "stonith-enabled": (["false"], .12), "maintenance-mode": (["true"], .02),
    "start-failure-is-fatal": (["false"], .1), "priority-fencing-delay": (["15"], .2),
    "no-quorum-policy": (["stop", "demote", "ignore"], .5), "concurrent-fencing": (["true"], 1)}
PRIMITIVE_OPTIONS: Choices = {
    "target-role": (["Stopped"], .07), "is-managed": (["false"], .04), "priority": (["5"], .2),
    "multiple-active": (["block", "stop_only"], .1), "requires": (["nothing", "quorum"], .1),
    "migration-threshold": (["1"], .15), "resource-stickiness": (["100", "INFINITY"], .3)}
CLONE_OPTIONS: Choices = {"interleave": (["true"], .5), "notify": (["true"], .3)}
ON_FAIL = ["stop", "block", "fence", "standby", "ignore", "restart"]


@dataclass(frozen=True)
class Result:
    """An entry of a history."""
    task: str
    rc: int = 0
    expected: int = 0
    interval: int = 0
    pending: bool = False
    digest: str = ""
    migration: tuple[str, str] | None = None


ABSENT = Result("monitor", 7, 7)


def add(parent: ET.Element, tag: str, attributes: Mapping[str, str] | None = None) -> ET.Element:
    return ET.SubElement(parent, tag, dict(attributes or {}))


def add_set(parent: ET.Element, tag: str, owner: str, values: Mapping[str, str]) -> None:
    pairs = add(parent, tag, {"id": f"{owner}-{tag}"})
    for number, (name, value) in enumerate(values.items()):
        add(pairs, "nvpair", {"id": f"{owner}-{tag}-{number}", "name": name, "value": value})


def add_entry(history: ET.Element, call: int, result: Result) -> None:
    resource = history.attrib["id"]
    key = f"{resource}_{result.task}_{result.interval}"
    entry = add(history, "lrm_rsc_op", {
        "id": key, "operation_key": key, "operation": result.task,
        "interval": str(result.interval), "call-id": "-1" if result.pending else str(call),
        "rc-code": "193" if result.pending else str(result.rc),
        "op-status": "-1" if result.pending else "0",
        "op-digest": result.digest or (RECURRING if result.interval else ONCE),
        "transition-key": f"{call}:1:{result.expected}:00000000-0000-0000-0000-000000000000",
        "last-rc-change": str(NOW - 100 + call)})
    if result.migration:
        entry.attrib.update(migrate_source=result.migration[0], migrate_target=result.migration[1])


class Cluster:
    """`root` is its CIB."""

    def __init__(self, seed: int) -> None:
        self.draw = random.Random(seed)
        self.members = ["a", "b", "c"][:self.draw.choice([2, 2, 3])]
        self.nodes = list(self.members)
        self.reached = list(self.members)
        self.attributes: dict[str, dict[str, str]] = {node: {} for node in "abcr"}
        self.histories = {node: ET.Element("lrm_resources") for node in "abcr"}
        self.root = ET.Element("cib", {
            "validate-with": "none", "crm_feature_set": "3.16.2", "dc-uuid": "a", "epoch": "1",
            "have-quorum": "0" if self.happens(.08) else "1", "execution-date": str(NOW)})
        configuration = add(self.root, "configuration")
        add_set(add(configuration, "crm_config"), "cluster_property_set", "options",
                self.some(CLUSTER_OPTIONS))
        listed = add(configuration, "nodes")
        for node in self.members:
            add(listed, "node", {"id": node, "uname": node})
        self.resources = add(configuration, "resources")
        self.constraints = add(configuration, "constraints")
        self.add_device()
        if self.happens(.35):
            self.add_remote_node()
        kinds: dict[str, str] = {}
        for name in ["x", "y", "z"][:self.draw.choice([1, 2, 2, 3])]:
            kind = self.draw.choice(["primitive", "primitive", "group", "clone", "promotable"])
            self.add_resource(name, kind)
            self.add_constraints(name, kind, kinds)
            kinds[name] = kind
        self.add_status()

    def happens(self, probability: float) -> bool:
        return self.draw.random() < probability

    def some(self, choices: Choices) -> dict[str, str]:
        return {name: self.draw.choice(values) for name, (values, probability) in choices.items()
                if self.happens(probability)}

    def record(self, node: str, resource: str, agent: Mapping[str, str], *results: Result) -> None:
        history = add(self.histories[node], "lrm_resource", {"id": resource, **agent})
        for call, result in enumerate(results, start=2):
            add_entry(history, call, result)

    def add_device(self) -> None:
        device = add(self.resources, "primitive", {"id": "device", **DEVICE})
        add_set(device, "meta_attributes", "device", self.some({"provides": (["unfencing"], .1)}))
        for node in self.members:
            self.record(node, "device", DEVICE, Result("start") if node == "a" else ABSENT)

    def add_remote_node(self) -> None:
        """The node r, as a remote node or as a guest."""
        guest = self.happens(.5)
        name, agent = ("vm", AGENT) if guest else ("r", CONNECTION)
        options = self.some({"target-role": (["Stopped"], .15)})
        add_set(add(self.resources, "primitive", {"id": name, **agent}), "meta_attributes", name,
                {**options, "remote-node": "r"} if guest else options)
        host = self.draw.choice(self.members) if self.happens(.8) else ""
        failure = [Result("monitor", 1, interval=30000)] if self.happens(.2) else []
        for node in self.members:
            self.record(node, name, agent,
                        *([Result("start"), *failure] if node == host else [ABSENT]))
            if guest:
                self.record(node, "r", CONNECTION, Result("start") if node == host else ABSENT)
        self.nodes.append("r")
        self.reached += ["r"] if host else []

    def add_resource(self, name: str, kind: str) -> None:
        active = [node for node in self.reached if self.happens(.8)]
        if kind in ("primitive", "group"):
            active = self.draw.sample(active, min(len(active), 2 if self.happens(.06) else 1))
        if kind == "primitive":
            self.add_primitive(self.resources, name, active)
            return
        parent = add(self.resources, "group" if kind == "group" else "clone", {"id": name})
        if kind == "group":
            self.add_primitive(parent, name + "1", active)
            self.add_primitive(parent, name + "2", active if self.happens(.85) else [])
            return
        add_set(parent, "meta_attributes", name,
                {**self.some(CLONE_OPTIONS), "promotable": str(kind == "promotable").lower()})
        promoted = None
        if kind == "promotable":
            promoted = self.draw.choice(active) if active and self.happens(.8) else ""
            for number, node in enumerate(active):
                self.attributes[node][f"master-{name}1"] = str(self.draw.choice([5, 20]) + number)
        self.add_primitive(parent, name + "1", active, promoted)

    def add_primitive(self, parent: ET.Element, name: str, active: list[str],
                      promoted: str | None = None) -> None:
        """`promoted` is a node, empty if there is none, and None if it has no roles."""
        primitive = add(parent, "primitive", {"id": name, **AGENT})
        migrates = parent.tag != "clone" and self.happens(.3)
        add_set(primitive, "meta_attributes", name,
                {**self.some(PRIMITIVE_OPTIONS), "allow-migrate": str(migrates).lower()})
        operations = add(primitive, "operations")
        monitor = {"name": "monitor", "timeout": "20s", **self.some({"on-fail": (ON_FAIL, .25)})}
        add(operations, "op", {"id": name + "-monitor", "interval": "10s", **monitor})
        if promoted is not None:
            add(operations, "op",
                {"id": name + "-promoted", "interval": "11s", "role": "Promoted", **monitor})
        add(operations, "op", {"id": name + "-stop", "name": "stop", "interval": "0",
                               **self.some({"on-fail": (["block", "standby"], .2)})})
        for node in self.reached:
            if node not in active:
                if self.happens(.9):
                    rc = self.draw.choice([7] * 16 + [1, 2, 5, 6])
                    self.record(node, name, AGENT, Result("monitor", rc, 7))
            elif migrates and len(active) == 1 and self.happens(.3):
                target = self.draw.choice([other for other in self.reached if other != node])
                self.record(node, name, AGENT, Result(
                    "migrate_to", self.draw.choice([0, 0, 1]), migration=(node, target)))
            else:
                self.record(node, name, AGENT, *self.activity(node, name, node == promoted))

    def activity(self, node: str, name: str, promoted: bool) -> list[Result]:
        """The history of what is active. A failure is counted in the node's attributes."""
        healthy, interval = (8, 11000) if promoted else (0, 10000)
        begun = Result("promote" if promoted else "start")
        watched = Result("monitor", healthy, healthy, interval)
        error = self.draw.choice([1, 1, 1, 2, 5, 6])
        results = self.draw.choice([[begun, watched]] * 9 + [
            [begun, Result("monitor", 7, healthy, interval)],
            [begun, Result("monitor", error, healthy, interval)],
            [Result(begun.task, error)],
            [Result("stop", error)],
            [Result("start", pending=True)],
            [Result(begun.task, digest="0" * 32), watched]])
        last = results[-1]
        if last.rc != last.expected:
            count = "INFINITY" if last.task == "stop" else "1"
            self.attributes[node][f"fail-count-{name}#{last.task}_{last.interval}"] = count
        return results

    def add_constraints(self, name: str, kind: str, earlier: Mapping[str, str]) -> None:
        def constrain(tag: str, attributes: Mapping[str, str]) -> None:
            add(self.constraints, tag, {"id": f"constraint-{len(self.constraints)}", **attributes})

        single = kind in ("primitive", "group")
        for other, other_kind in earlier.items():
            by_role = other_kind == "promotable" and self.happens(.6)
            if self.happens(.5):
                constrain("rsc_order", {
                    "first": other, "first-action": "promote" if by_role else "start",
                    "then": name, "then-action": "start",
                    **self.some({"kind": (["Optional", "Serialize"], .3)})})
            if single and self.happens(.4):
                constrain("rsc_colocation", {
                    "rsc": name, "with-rsc": other,
                    "with-rsc-role": "Promoted" if by_role else "Started",
                    "score": self.draw.choice(["INFINITY", "INFINITY", "-INFINITY", "70"])})
        # No two nodes have one score: versions of Pacemaker choose differently between equals.
        for score, node in enumerate(self.draw.sample(self.nodes, len(self.nodes) * single)):
            constrain("rsc_location", {"rsc": name, "node": node, "score": str(score + 1)})
        if self.happens(.08):
            roles = ["Started", "Promoted"] if kind == "promotable" else ["Started"]
            constrain("rsc_ticket", {
                "rsc": name, "ticket": "lost", "rsc-role": self.draw.choice(roles),
                "loss-policy": self.draw.choice(["stop", "demote", "fence", "freeze"])})

    def add_status(self) -> None:
        status = add(self.root, "status")
        for node in self.nodes:
            state = {"remote_node": "true"} if node == "r" else dict(UP)
            trouble = self.draw.choice(
                [""] * 12 + ["standby", "standby", "maintenance", "shutdown", "lost", "lost"])
            if trouble == "lost" and node in "bc":
                state.update(in_ccm="false", crmd="offline", join="down")
            elif trouble in ("standby", "maintenance", "shutdown") and node != "r":
                self.attributes[node][trouble] = str(NOW) if trouble == "shutdown" else "true"
            entry = add(status, "node_state", {"id": node, "uname": node, **state})
            add_set(add(entry, "transient_attributes", {"id": node}), "instance_attributes", node,
                    self.attributes[node])
            add(entry, "lrm", {"id": node}).append(self.histories[node])
