"""Turns the output of a command into lines that can be compared.

These may differ: white space, the order of XML attributes, times, durations and versions.
"""
import re
import xml.etree.ElementTree as ET
from collections.abc import Iterator

# These attributes have a time or a version. The suite has them empty, or not at all.
VOLATILE = {"api-version", "cib-last-written", "crm_feature_set", "default", "last-rc-change",
            "validate-with", "version"}
MOMENT = re.compile(r"^([0-9]{4}-.*)?$")
TEXT_RULES = [(re.compile(pattern), new) for pattern, new in (
    (r"(Last updated|Last change|Migration will take effect until): .*", r"\1:"),
    (r"\(version [^)]*\)|\(version\)", "(version)"),
    (r"\(default: [^)]*\)", "(default)"),
    (r"Created new pacemaker\S* configuration", "Created new pacemaker configuration"),
    (r"""\s*last-rc-change=(['"])[^'"]*\1,?""", ""),
    (r"""\b(crm_feature_set|validate-with|cib-last-written)=(['"])[^'"]*\2""", ""),
    (r"@crm_feature_set=[0-9.]+, ", ""),
    (r"@validate-with=pacemaker-[0-9.X]+", "@validate-with"),
    (r"(last-failure-[^=\s]+=)[0-9]+", r"\1"),
)]
DIGEST = re.compile(r"^(Digest: )?[0-9a-f]{32}$")  # of a whole CIB, which has the versions
VALIDATOR = "Relax-NG validity error"  # one library's message; the suite has no such lines
TAG = re.compile(r"""(<[\w:.-]+)((?:\s+[\w:.-]+=(?:"[^"]*"|'[^']*'))+)""")


def sorted_tag(tag: re.Match[str]) -> str:
    found = sorted(re.findall(r"""([\w:.-]+)=("[^"]*"|'[^']*')""", tag[2]))
    return tag[1] + "".join(f" {name}={value}" for name, value in found if name not in VOLATILE)


def plain(line: str) -> str:
    if VALIDATOR in line:
        return ""
    line = TAG.sub(sorted_tag, line)
    for pattern, new in TEXT_RULES:
        line = pattern.sub(new, line)
    return DIGEST.sub("(digest)", " ".join(line.split()))


def text_lines(text: str) -> list[str]:
    return list(filter(None, map(plain, text.split("\n"))))


def stable_attributes(element: ET.Element) -> dict[str, str]:
    if element.tag in ("last_update", "last_change"):
        return {}
    attributes = dict(element.attrib)
    if element.tag == "change-attr" and attributes.get("name") in VOLATILE:
        attributes.pop("value", None)
    if "request" in attributes:
        request = re.sub(r"-X '.*'", "-X '...'", attributes["request"], flags=re.S)
        attributes["request"] = re.sub(r"^\S*/", "", request)
    return {name: " ".join(value.split()) for name, value in sorted(attributes.items())
            if name not in VOLATILE and not (name in ("start", "end") and MOMENT.match(value))}


def element_lines(element: ET.Element, depth: int = 0) -> Iterator[str]:
    shown = "".join(f' {name}="{value}"' for name, value in stable_attributes(element).items())
    yield f"{'  ' * depth}<{element.tag}{shown}>"
    for line in comparable_lines(element.text or ""):
        yield "  " * (depth + 1) + line
    for child in element:
        yield from element_lines(child, depth + 1)
        yield from text_lines(child.tail or "")


def document_at(lines: list[str], start: int) -> tuple[ET.Element, int] | None:
    """The XML element that begins in this line, and the number of the line after it."""
    parser = ET.XMLPullParser(("start", "end"))
    depth = 0
    try:
        for number in range(start, len(lines)):
            parser.feed(lines[number] + "\n")
            for event, element in parser.read_events():
                depth += 1 if event == "start" else -1
                if depth == 0:
                    return element, number + 1
    except ET.ParseError:
        return None
    return None


def comparable_lines(output: str) -> list[str]:
    lines = [re.sub(r"^\s*<\?xml.*?\?>", "", line) for line in output.split("\n")]
    made: list[str] = []
    number = 0
    while number < len(lines):
        if lines[number].lstrip().startswith("<") and (document := document_at(lines, number)):
            element, number = document
            made += element_lines(element)
        else:
            made += text_lines(lines[number])
            number += 1
    return made
