#!/usr/bin/env python3
"""Prints a large CIB for the scheduler's benchmark: generate_cib.py NODES PRIMITIVES MODE

Of each 50 primitives one is cloned on all nodes. Of each 10, three form a group. Of each 5, one
follows another (colocation and order), and one prefers a node. Each node has a fence device too.

cold       all nodes are online, and there is no history
running    each resource is probed on each node, and runs where the scheduler leaves it
nodefail   like running, but the last node is lost
"""
import argparse
import functools
import hashlib
from collections.abc import Iterator

FEATURE_SET = "3.20.0"  # Pacemaker 3.0.0 refuses a newer one
NOW = "1790000000"
DUMMY = 'class="ocf" provider="pacemaker" type="Dummy"'
DEVICE = 'class="stonith" type="fence_xvm"'
OPTIONS = {"dc-version": "3.0.2", "cluster-infrastructure": "corosync", "cluster-name": "ladder",
           "have-watchdog": "false", "fencing-enabled": "true", "no-quorum-policy": "stop"}


@functools.cache
def digest(**parameters: str) -> str:
    """Pacemaker's digest of the parameters of an operation."""
    text = "".join(f' {name}="{value}"' for name, value in sorted(parameters.items()))
    return hashlib.md5(f" <parameters{text}/>\n".encode()).hexdigest()


def node_name(node: int) -> str:
    return f"node{node + 1:03}"


def device_name(node: int) -> str:
    return f"fence{node + 1:03}"


def one_pair(tag: str, owner: str, pair_id: str, name: str, value: str) -> str:
    return (f'<{tag} id="{owner}"><nvpair id="{owner}-{pair_id}" name="{name}" value="{value}"/>'
            f"</{tag}>")


def operations(resource: str, *intervals: tuple[str, str]) -> str:
    return "<operations>{}</operations>".format("".join(
        f'<op id="{resource}-{name}-{interval}" name="{name}" interval="{interval}" timeout="20s"/>'
        for name, interval in intervals))


def primitive(number: int) -> str:
    name = f"rsc{number}"
    return (f'<primitive id="{name}" {DUMMY}>'
            + one_pair("instance_attributes", f"{name}-ia", "fake", "fake", "some value")
            + operations(name, ("monitor", "10s"), ("start", "0s"), ("stop", "0s"))
            + "</primitive>")


def result(resource: str, task: tuple[str, int, int], call: int, node: int,
           parameters: dict[str, str]) -> str:
    """An entry of the history. A task is the name, the interval and the exit status."""
    name, interval, status = task
    key = f"{resource}_{name}_{interval}"
    transition = f"{call}:1:{status}:00000000-0000-4000-8000-000000000001"
    return (f'<lrm_rsc_op id="{key if interval else f"{resource}_last_0"}" operation_key="{key}"'
            f' operation="{name}" crm-debug-origin="controld_update_resource_history"'
            f' crm_feature_set="{FEATURE_SET}" transition-key="{transition}"'
            f' transition-magic="0:{status};{transition}" exit-reason=""'
            f' on_node="{node_name(node)}" call-id="{call}" rc-code="{status}" op-status="0"'
            f' interval="{interval}" last-rc-change="{NOW}" exec-time="10" queue-time="0"'
            f' op-digest="{digest(**parameters)}"/>')


class Ladder:
    def __init__(self, nodes: int, primitives: int) -> None:
        self.nodes, self.primitives = nodes, primitives
        self.members: dict[str, list[int]] = {}  # of each resource at the top
        for number in range(primitives):
            self.members.setdefault(self.top(number), []).append(number)
        self.follows = dict(
            (self.top(first + 1), self.top(first)) if first % 10
            else (self.top(first + 4), self.top(first + 1))
            for first in range(0, primitives - 4, 5))
        free = [name for name in self.members
                if not name.startswith("clone") and name not in self.follows]
        self.place = {name: turn % nodes for turn, name in enumerate(free)}
        self.place |= {name: self.place[first] for name, first in self.follows.items()}

    def top(self, number: int) -> str:
        if number % 50 == 0:
            return f"clone{number}"
        in_group = number % 10 in (1, 2, 3) and number // 10 * 10 + 3 < self.primitives
        return f"grp{number // 10}" if in_group else f"rsc{number}"

    def resources(self) -> Iterator[str]:
        for node in range(self.nodes):
            name = device_name(node)
            hosts = one_pair("instance_attributes", f"{name}-ia", "hl", "pcmk_host_list",
                             node_name(node))
            yield (f'<primitive id="{name}" {DEVICE}>{hosts}'
                   f'{operations(name, ("monitor", "60s"))}</primitive>')
        for name, members in self.members.items():
            inner = "\n".join(map(primitive, members))
            if name.startswith("clone"):
                meta = one_pair("meta_attributes", f"{name}-ma", "il", "interleave", "true")
                yield f'<clone id="{name}">{meta}{inner}</clone>'
            else:
                yield f'<group id="{name}">{inner}</group>' if name.startswith("grp") else inner

    def constraints(self) -> Iterator[str]:
        for node in range(self.nodes):
            yield (f'<rsc_location id="locf{node + 1:03}" rsc="{device_name(node)}"'
                   f' node="{node_name(node)}" score="-INFINITY"/>')
        for number in range(3, self.primitives, 5):
            name = self.top(number)
            yield (f'<rsc_location id="loc{number}" rsc="{name}"'
                   f' node="{node_name(self.place[name])}" score="100"/>')
        for number, (then, first) in enumerate(self.follows.items()):
            yield (f'<rsc_colocation id="col{number}" rsc="{then}" with-rsc="{first}"'
                   ' score="INFINITY"/>')
            yield f'<rsc_order id="ord{number}" first="{first}" then="{then}" kind="Mandatory"/>'

    def history(self, node: int) -> Iterator[str]:
        resources = [(f"rsc{number}", DUMMY, {"fake": "some value"}, self.place.get(name, node))
                     for name, members in self.members.items() for number in members]
        resources += [(device_name(target), DEVICE, {"pcmk_host_list": node_name(target)},
                       (target + 1) % self.nodes) for target in range(self.nodes)]
        call = 1
        for name, agent, parameters, place in resources:
            if place == node:
                monitor = ("monitor", 60000 if agent == DEVICE else 10000, 0)
                results = [result(name, ("start", 0, 0), call, node, parameters),
                           result(name, monitor, call + 1, node,
                                  parameters | {"CRM_meta_timeout": "20000"})]
            else:
                results = [result(name, ("monitor", 0, 7), call, node, parameters)]
            call += len(results)
            yield f'<lrm_resource id="{name}" {agent}>{"".join(results)}</lrm_resource>'

    def lines(self, mode: str) -> Iterator[str]:
        yield (f'<cib crm_feature_set="{FEATURE_SET}" validate-with="pacemaker-4.0" epoch="1"'
               f' num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1"'
               f' execution-date="{NOW}">')
        yield '<configuration><crm_config><cluster_property_set id="cib-bootstrap-options">'
        for name, value in OPTIONS.items():
            yield f'<nvpair id="cib-bootstrap-options-{name}" name="{name}" value="{value}"/>'
        yield "</cluster_property_set></crm_config><nodes>"
        yield from (f'<node id="{n + 1}" uname="{node_name(n)}"/>' for n in range(self.nodes))
        yield "</nodes><resources>"
        yield from self.resources()
        yield "</resources><constraints>"
        yield from self.constraints()
        yield "</constraints><rsc_defaults>"
        yield one_pair("meta_attributes", "rsc-options", "stickiness", "resource-stickiness",
                       "1000")
        yield "</rsc_defaults></configuration><status>"
        for node in range(self.nodes):
            lost = mode == "nodefail" and node == self.nodes - 1
            since, join = ("0", "down") if lost else (NOW, "member")
            yield (f'<node_state id="{node + 1}" uname="{node_name(node)}" in_ccm="{since}"'
                   f' crmd="{since}" join="{join}" expected="member">')
            yield f'<lrm id="{node + 1}"><lrm_resources>'
            yield from [] if mode == "cold" else self.history(node)
            yield "</lrm_resources></lrm></node_state>"
        yield "</status></cib>"


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("nodes", type=int)
    parser.add_argument("primitives", type=int)
    parser.add_argument("mode", choices=("cold", "running", "nodefail"))
    options = parser.parse_args()
    for line in Ladder(options.nodes, options.primitives).lines(options.mode):
        print(line)


if __name__ == "__main__":
    main()
