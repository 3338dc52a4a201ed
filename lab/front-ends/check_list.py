#!/usr/bin/python3
"""Runs a list of commands on the lab's nodes, and checks each: check_list.py LIST TRANSCRIPT

A line is `COMMAND ## EXPECTATIONS`; README.md describes them.
"""
import platform
import re
import shlex
import subprocess
import sys
import xml.etree.ElementTree as ET
from pathlib import Path

from effects import LAB, Answer, missing_element, on_node, squeeze, wrong_effect
from harness.waiting import comes_true

EFFECTS = ("runs", "cib", "nocib", "then")
EFFECT_SECONDS = 60
MAX_FAILURES = 5  # later commands build on earlier ones, and each failure may take a minute


def wrong_output(answer: Answer, expected: str) -> str | None:
    kind, colon, value = expected.partition(":")
    text = squeeze(answer.output)
    match kind + colon:
        case "xml:":
            return missing_element(value, answer.document)
        case "re:":
            return None if re.search(value, answer.output, re.M) else f"no line like {value!r}"
        case "not:":
            return f"prints {value!r}" if squeeze(value) in text else None
        case _:
            return None if squeeze(expected) in text else f"does not print {expected!r}"


def await_effect(expected: str) -> str | None:
    kind, _, value = expected.partition(":")
    if comes_true(lambda: not wrong_effect(kind, value), EFFECT_SECONDS, 0.3):
        return None
    return wrong_effect(kind, value) or f"{expected} came later than {EFFECT_SECONDS} s"


def problems(answer: Answer, expectations: list[str]) -> list[str]:
    status = next((int(each) for each in expectations if each.isdecimal()), 0)
    effects = [each for each in expectations if ":" in each and each.split(":")[0] in EFFECTS]
    found = [f"status {answer.status}, expected {status}" if answer.status != status else None]
    found += [wrong_output(answer, each) for each in expectations
              if not each.isdecimal() and each not in effects]
    return list(filter(None, found if any(found) else map(await_effect, effects)))


def prepare() -> None:
    """Waits for the nodes, and gives them the resources that the lists use."""
    subprocess.run([LAB / "cluster.sh", "wait-online", "120"], check=True)
    for section in ET.parse(Path(__file__).with_name("base.xml")).getroot():
        part = LAB / f"{section.tag}.xml"
        part.write_bytes(ET.tostring(section))
        whole = section.tag in ("resources", "constraints")
        how = "--replace" if whole else "--modify --allow-create"
        answer = on_node(f"cibadmin {how} --scope {section.tag} --xml-file {part}")
        if answer.status:
            sys.exit(f"the section {section.tag} was refused: {answer.output}")
    for effect in ("runs:d1=node1", "runs:h1=node3", "runs:db=node2", "runs:cl=node1,node2,node3",
                   "then:crm_mon -1 | grep -F 'Promoted: [ node1 ]'"):
        if problem := await_effect(effect):
            sys.exit(f"before the first command: {problem}")


def for_release(text: str, release: str) -> list[str]:
    """The commands of a list. One that begins like `[13] ` is only for that Debian."""
    lines = (line.removeprefix(f"[{release}] ") for line in text.splitlines())
    return [line for line in lines if line.strip() and not re.match(r"#|\[\d+\] ", line)]


def main() -> int:
    commands, transcript = map(Path, sys.argv[1:])
    release = platform.freedesktop_os_release().get("VERSION_ID", "")
    lines = for_release(commands.read_text(), release)
    prepare()
    passed = failed = 0
    with transcript.open("w") as file:
        for line in lines:
            command, _, expectations = line.removeprefix("! ").partition(" ## ")
            answer = on_node(command.strip())
            wrong = problems(answer, shlex.split(expectations))
            print(f"# {command}", answer.output, *(f"WRONG: {each}" for each in wrong),
                  sep="\n", file=file, flush=True)
            if line.startswith("! "):
                continue
            passed, failed = passed + (not wrong), failed + bool(wrong)
            if wrong:
                print(f"FAILS {command}: {wrong[0]}: {squeeze(answer.output)[:200]}", flush=True)
            if failed == MAX_FAILURES:
                print("the remaining commands were not tried")
                break
    print(f"{commands.stem}: {passed} passed, {failed} failed")
    return int(failed > 0 or passed == 0)


if __name__ == "__main__":
    sys.exit(main())
