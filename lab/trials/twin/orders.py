"""The order of the calls that a constraint, a group or a notification relates."""
from collections.abc import Iterator, Sequence
from itertools import pairwise, product
from xml.etree.ElementTree import Element

from twin.record import Call

INVERSE = {"start": "stop", "stop": "start", "promote": "demote", "demote": "promote"}
Relation = tuple[str, str]  # each is "RESOURCE ACTION"


def relations(cib: Element) -> Iterator[Relation]:
    def primitives(name: str) -> list[str]:
        return [each.attrib["id"]
                for resource in cib.findall(f"configuration/resources//*[@id='{name}']")
                for each in resource.iter("primitive")]

    for group in cib.iter("group"):
        for first, then in pairwise(primitives(group.attrib["id"])):
            yield from both_ways(first, "start", then, "start")
    for order in cib.iter("rsc_order"):
        action = order.get("first-action", "start")
        for first, then in product(*(primitives(order.attrib[end]) for end in ("first", "then"))):
            yield from both_ways(first, action, then, order.get("then-action", action))
    for clone in cib.iter("clone"):
        for name, action in product(primitives(clone.attrib["id"]), INVERSE):
            yield f"{name} pre-{action}", f"{name} {action}"
            yield f"{name} {action}", f"{name} post-{action}"


def both_ways(first: str, action: str, then: str, then_action: str) -> Iterator[Relation]:
    yield f"{first} {action}", f"{then} {then_action}"
    yield f"{first} post-{action}", f"{then} {then_action}"
    yield f"{then} {INVERSE[then_action]}", f"{first} {INVERSE[action]}"


def orders(cib: Element, calls: Sequence[Call]) -> Iterator[tuple[str, str]]:
    """Only the ends count. The calls between them depend on the division into transitions."""
    names = [f"{call.subject} {call.action}" for call in calls]
    for relation in relations(cib):
        made = [name for name in names if name in relation]
        if len(set(made)) == 2:
            yield f"order of {' and '.join(relation)}", f"first {made[0]}, last {made[-1]}"
