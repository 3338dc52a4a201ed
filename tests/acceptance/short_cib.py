"""Writes out the short form in which a case gives a configuration."""
import re
import xml.etree.ElementTree as ET

SETS = {"params": "instance_attributes", "meta": "meta_attributes",
        "options": "cluster_property_set"}
REQUIRED = ("crm_config", "nodes", "resources", "constraints")
OPTIONAL = ("fencing-topology", "op_defaults", "rsc_defaults", "alerts", "acls")


def repeated(text: str) -> list[str]:
    """`{1..3} TEXT` stands for one TEXT per number, with `{i}` replaced."""
    if found := re.fullmatch(r"\{(\d+)\.\.(\d+)\} (.*)", text):
        return [found[3].replace("{i}", str(i)) for i in range(int(found[1]), int(found[2]) + 1)]
    return [text]


def expand(element: ET.Element, default_id: str) -> ET.Element:
    """Turns `<params a="1"/>` into a set of nvpairs, and adds the ids that are missing."""
    if element.tag in SETS:
        pairs, element = element.attrib, ET.Element(SETS[element.tag])
        for name, value in pairs.items():
            ET.SubElement(element, "nvpair", name=name, value=value)
    if "id-ref" not in element.attrib and not element.tag.startswith(("select", "obj_ref")):
        element.attrib.setdefault("id", default_id)
    for number, child in enumerate(list(element)):
        element[number] = expand(child, f"{element.get('id', default_id)}-{number}")
    return element


def configuration(sections: dict[str, list[str]], nodes: list[str]) -> str:
    root = ET.Element("configuration")
    listed = [f"<node id='{number}' uname='{node}'/>" for number, node in enumerate(nodes, 1)]
    for name in REQUIRED + OPTIONAL:
        content = [each for text in sections.get(name, []) for each in repeated(text)]
        content += listed if name == "nodes" else []
        section = ET.fromstring(f"<{name}>{''.join(content)}</{name}>")
        section[:] = [expand(element, f"{name}-{number}") for number, element in enumerate(section)]
        if len(section) or name in REQUIRED:
            root.append(section)
    return ET.tostring(root, encoding="unicode")
