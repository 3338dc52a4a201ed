"""Turns outcomes into named values. What a manager may choose freely is left out."""
import re
from collections.abc import Iterator, Sequence
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from twin.orders import orders
from twin.record import NO_RESOURCES, POWER, Call, Outcome, Places
from twin.scenario import Impact, Scenario, Step, Verb

Observation = dict[str, str]
Values = Iterator[tuple[str, str]]
SETS = ("instance_attributes", "meta_attributes", "cluster_property_set")
ALERT_FIELDS = {"resource": ("rsc", "task", "rc", "interval", "status"), "node": ("desc",)}
# Times, counters, versions, the numbers of instances, and lists that depend on how actions are
# divided among transitions. Only their presence counts.
FREE = re.compile(r"last-failure-|dc-version|last-granted|OCF_RESKEY_CRM_meta_(clone$|notify_)"
                  r"|CRM_(alert|notify)_(timestamp|node_sequence|exec_time|version)")


def observe(scenario: Scenario, outcomes: Sequence[Outcome]) -> list[Observation]:
    places, observations = Places(), []
    for step, outcome in zip(scenario.steps(), outcomes):
        for call in outcome.calls:
            places.follow(call)
        observations.append(dict(values(step, outcome, places)))
    return observations


def values(step: Step, outcome: Outcome, places: Places) -> Values:
    for command, status, _ in outcome.commands:
        yield f"status of {command}", str(status)
    yield "fenced", " ".join(outcome.fenced())
    yield "rest", "no" if outcome.trouble else "yes"
    for (resource, node), state in places.items():
        yield f"state of {resource} on {node}", state
    for monitor in outcome.monitors:
        yield f"monitor {monitor}", "runs"
    cib = ElementTree.fromstring(outcome.cib)
    if step.impact != Impact.UNORDERED:
        yield from orders(cib, undisturbed(step, outcome))
        yield from calls([call for call in undisturbed(step, outcome)
                          if not is_alert_of_brief_monitor(call, outcome)
                          and not is_alert_of_late_peer(call, step, outcome)])
    yield from status_values(cib)
    for section in cib.findall("configuration/*"):
        yield from configuration(section, section.tag)


def undisturbed(step: Step, outcome: Outcome) -> list[Call]:
    """What a node does before it is fenced is a race with the fencing."""
    lost = {call.node: call.time for call in outcome.calls
            if call.subject == POWER and step.impact == Impact.FENCING}
    return [call for call in outcome.calls
            if call.subject == "fencing" or call.time > lost.get(call.node, 0)]


def is_alert_of_brief_monitor(call: Call, outcome: Outcome) -> bool:
    """Whether a monitor runs between a start and a promotion depends on when the score arrives."""
    resource, interval, node, status, expected = (
        call.environment.get(f"CRM_alert_{key}", "0")
        for key in ("rsc", "interval", "node", "rc", "target_rc"))
    return (interval != "0" and status == expected
            and f"{resource} {interval} ms on {node}" not in outcome.monitors)


def is_alert_of_late_peer(call: Call, step: Step, outcome: Outcome) -> bool:
    """A node that starts Corosync sees its peers join only if its manager is up before them."""
    starts = call.node.lower() in outcome.fenced() or any(
        (act.verb, act.place) == (Verb.START, call.node) for act in step.acts)
    return (starts and "bare-corosync" not in step.kind
            and call.environment.get("CRM_alert_desc") == "member")


def calls(made: Sequence[Call]) -> Values:
    sequences: dict[str, list[str]] = {}
    for call in made:
        given = call.environment
        if call.is_notification():
            # Their number depends on how actions are divided among transitions.
            name = f"{call.subject} {call.action} on {call.node}"
            operation = call.action.partition("-")[2]
            about = given.get(f"OCF_RESKEY_CRM_meta_notify_{operation}_uname", "").split()
            for node in about or ["no node"]:
                yield f"notification {name} about {node}", "sent"
        elif call.subject not in NO_RESOURCES:
            sequences.setdefault(f"calls of {call.subject} on {call.node}", []).append(
                f"{call.action}={call.status}")
            name = f"{call.subject} {call.action} on {call.node}"
        elif call.subject == "fencing":
            name = f"fencing {call.action}={call.status}"
            yield name, "ran"
        elif call.subject == "alert" and given.get("CRM_alert_rsc") not in ("power", "board"):
            fields = ("kind", "node", *ALERT_FIELDS.get(call.action, ()))
            name = " ".join(["alert", *(given.get(f"CRM_alert_{key}", "") for key in fields)])
            name = name.lower() if call.action == "fencing" else name  # it may be as it was typed
            yield name, "sent"
        else:
            continue
        yield f"environment of {name}", "recorded"
        for variable, value in given.items():
            yield f"environment of {name}: {variable}", fixed(variable, value)
    for name, sequence in sequences.items():
        yield name, " ".join(sequence)


def status_values(cib: Element) -> Values:
    yield "quorum", str(cib.get("have-quorum") in ("1", "true"))
    for state in cib.findall("status/node_state"):
        for pair in state.findall("transient_attributes/*/nvpair[@value]"):
            name = pair.attrib["name"]
            yield f"attribute {name} of {state.get('uname')}", fixed(name, pair.attrib["value"])
    for ticket in cib.findall("status/tickets/*"):
        for name, value in ticket.items():
            yield f"ticket {ticket.get('id')} {name}", fixed(name, value)


def configuration(element: Element, path: str) -> Values:
    """A manager may choose the set and the id of a new pair."""
    if element.get("id") == "systole-authors":  # a record of Systole, and no setting
        return
    if element.tag in SETS:
        for pair in element.findall("nvpair"):
            name = pair.attrib["name"]
            yield f"configuration {path}/{name}", fixed(name, pair.get("value", ""))
        return
    for name, value in element.items():
        yield f"configuration {path}@{name}", value
    if element.tag == "group":
        yield f"configuration {path}", " ".join(
            child.attrib["id"] for child in element.findall("primitive"))
    for child in reversed(element):  # so that the first of two sets counts
        name = child.tag if child.tag in SETS else child.get("id", child.tag)
        yield from configuration(child, f"{path}/{name}")


def fixed(name: str, value: str) -> str:
    return "(any)" if FREE.match(name) else value
