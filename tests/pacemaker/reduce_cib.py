#!/usr/bin/env python3
"""Removes elements from a CIB as long as Systole and Pacemaker still plan differently for it."""
import argparse
import copy
import tempfile
import xml.etree.ElementTree as ET
from collections.abc import Callable
from pathlib import Path

from compare_plans import REFUSED, plan

REFERENCES = ("resource_ref", "obj_ref")


def remove(root: ET.Element, unwanted: Callable[[ET.Element], bool]) -> None:
    for parent in list(root.iter()):
        parent[:] = [child for child in parent if not unwanted(child)]


def without(root: ET.Element, begin: int, end: int) -> ET.Element:
    """A copy that lacks the elements at these places, and the elements that name them."""
    made = copy.deepcopy(root)
    chosen = set(list(made.iter())[begin:end])
    remove(made, chosen.__contains__)
    ids = {each.get("id") for each in made.findall("configuration//*")
           if each.tag not in REFERENCES}

    def dangles(element: ET.Element) -> bool:
        names = ["rsc", "with-rsc", "first", "then", "template"]
        names += ["id"] if element.tag in REFERENCES else []
        return any(name in element.attrib and element.get(name) not in ids for name in names)

    remove(made, dangles)
    return made


def smallest(root: ET.Element, still_differs: Callable[[ET.Element], bool]) -> ET.Element:
    size = len(list(root.iter())) // 4
    while size:
        before = end = len(list(root.iter()))
        while end > 1:  # from the end, so that the history goes before its resources
            begin = max(1, end - size)
            if still_differs(smaller := without(root, begin, end)):
                root = smaller
            end = begin
        if size > 1 or len(list(root.iter())) == before:
            size //= 2
    return root


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--image", type=Path, required=True)
    parser.add_argument("--other", type=Path, default=Path("/usr/sbin"))
    parser.add_argument("--line", default="", help="a part of the line that has to keep differing")
    parser.add_argument("cib", type=Path)
    parser.add_argument("result", type=Path)
    options = parser.parse_args()

    def differences(root: ET.Element) -> set[str]:
        with tempfile.TemporaryDirectory() as scratch:
            ET.ElementTree(root).write(file := Path(scratch, "cib.xml"))
            ours, theirs = plan(options.image / "bin", file), plan(options.other, file)
        return {f"- {line}" for line in theirs - ours} | {f"+ {line}" for line in ours - theirs}

    def still_differs(root: ET.Element) -> bool:
        found = differences(root)
        return kept in found and any(REFUSED in line for line in found) == (REFUSED in kept)

    cib = ET.parse(options.cib).getroot()
    kept: str = min((line for line in differences(cib) if options.line in line), default="")
    if not kept:
        raise SystemExit("there is no such difference")
    print(f"keeping: {kept}", flush=True)
    cib = smallest(cib, still_differs)
    ET.indent(cib)
    ET.ElementTree(cib).write(options.result, encoding="unicode")
    print(f"{len(list(cib.iter()))} elements are left in {options.result}")


if __name__ == "__main__":
    main()
