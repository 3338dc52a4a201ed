"""The differences that can follow when the managers treat one resource differently."""
import re
from xml.etree import ElementTree

from twin.scenario import Scenario

TIES = {"rsc_order": ("first", "then"), "rsc_colocation": ("rsc", "with-rsc")}
# The names of values that come from operations. Each group is a resource.
OPERATIONS = re.compile(
    r"(?:calls of|state of|monitor|notification|alert resource \S+) (\S+) "
    r"|order of (\S+) \S+ and (\S+) "
    r"|attribute (?:master|fail-count|last-failure)-([^#\s]+)"
    r"|configuration nodes/\d+/instance_attributes/(\S+)-(?:promoted|notified)$")


def tied_to(resource: str, scenario: Scenario) -> set[str]:
    """The resource, and all that a chain of groups, clones and constraints ties to it."""
    xml = "".join(act.text for part in scenario.parts() for act in part.acts)
    configuration = ElementTree.fromstring(f"<all>{xml}</all>")
    ties = [{each.attrib[end] for end in ends}
            for tag, ends in TIES.items() for each in configuration.iter(tag)]
    ties += [{parent.attrib["id"], *(child.attrib["id"] for child in parent.iter("primitive"))}
             for tag in ("group", "clone") for parent in configuration.iter(tag)]
    tied = {resource}
    for _ in ties:
        tied.update(*(tie for tie in ties if tie & tied))
    return tied


def is_operation_of(name: str, resources: set[str]) -> bool:
    about = OPERATIONS.match(name)
    return about is not None and {*filter(None, about.groups())} <= resources
