#!/usr/bin/env python3
"""Runs Pacemaker's tests of its commands on the commands of an image.

A case passes if its exit status, its output, and the CIB after it are as the suite expects, or if
it has exactly the difference that command-differences.txt lists. The cases of a sequence run in
order in one folder. If one leaves a wrong CIB, the CIB is put right, so that the next case starts
from the state that the suite means.
"""
import argparse
import difflib
import hashlib
import json
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import differences
from command_output import comparable_lines
from workspace import Workspace

LIST = Path(__file__).with_name("command-differences.txt")

Case = dict[str, Any]


@dataclass
class Result:
    case: Case
    problems: list[str] = field(default_factory=list)
    diff: list[str] = field(default_factory=list)

    def compare(self, what: str, expected: str, found: str) -> bool:
        diff = list(difflib.unified_diff(comparable_lines(expected), comparable_lines(found),
                                         f"expected {what}", what, lineterm="", n=2))
        self.diff += diff
        if diff:
            # The suite's text is not ours to store, so a digest stands for the lines.
            changed = [line for line in diff[2:] if line[0] in "-+"]
            digest = hashlib.sha256("\n".join(changed).encode()).hexdigest()[:12]
            lacking = sum(line[0] == "-" for line in changed)
            self.problems.append(
                f"{what}: {lacking} lines fewer, {len(changed) - lacking} more; digest {digest}")
        return not diff


def name_of(case: Case) -> str:
    return f"{case['suite']}/{case['number']}"


def standard_input(place: Workspace, case: Case) -> str:
    given: dict[str, str] = case["stdin"] or {}
    if "file" in given:
        return place.file(given["file"]).read_text(encoding="utf-8")
    if "shell" in given:
        return place.run(given["shell"], case["environment"])[1]
    return given.get("text", "")


def run_case(place: Workspace, case: Case) -> Result:
    variables, result = case["environment"], Result(case)
    at_first = place.snapshot() if case["sequence"] else {}
    failures = list(filter(None, [place.perform(action, variables) for action in case["before"]]))
    text = standard_input(place, case)
    prepared = place.snapshot() if case["sequence"] else {}
    status, output = place.run(case.get("argv") or case["shell"], variables, text)
    for action in case["after"]:
        place.perform(action, variables)

    if status != case["status"]:
        result.problems.append(f"exit status {status}, not {case['status']}")
    result.compare("output", case["output"], place.portable(output))
    if case["cib_after"] is not None:
        if not result.compare("CIB", case["cib_after"], place.cib(variables)):
            place.put_cib(variables, case["cib_after"])
    elif status == 0 != case["status"]:
        place.restore(prepared)
    elif status != 0 == case["status"]:
        place.restore(at_first, missing_only=True)
    if result.problems and failures:
        result.problems.append(f"its preparation failed: {failures[0]}")
    return result


def run_all(cases: list[Case], tools: Path, suite: Path) -> list[Result]:
    sequences: dict[tuple[str, object], list[Case]] = {}
    for case in cases:
        sequences.setdefault((case["suite"], case["sequence"] or case["number"]), []).append(case)

    def run_sequence(sequence: list[Case]) -> list[Result]:
        inputs = {suite / "input" / name for case in sequence for name in case["files"]}
        with tempfile.TemporaryDirectory(prefix="commands-") as folder:
            place = Workspace(Path(folder), tools, inputs)
            return [run_case(place, case) for case in sequence]

    with ThreadPoolExecutor(2) as pool:
        done = pool.map(run_sequence, sorted(sequences.values(), key=len, reverse=True))
        return sorted((result for results in done for result in results),
                      key=lambda result: (result.case["suite"], result.case["number"]))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", type=Path, required=True, help="the folder of the commands")
    parser.add_argument("--suite", type=Path, required=True, help="the folder cts-cli")
    parser.add_argument("--only", default="*", help="one file of the suite, such as crm_mon")
    parser.add_argument("--show", metavar="FILE/NUMBER", help="print the differences of this case")
    parser.add_argument("--write", action="store_true",
                        help=f"store the present differences of the cases in {LIST.name}")
    options = parser.parse_args()
    only = options.show.split("/")[0] if options.show else options.only
    cases = [json.loads(line) for file in sorted(options.suite.glob(f"{only}.jsonl"))
             for line in file.read_text(encoding="utf-8").rstrip("\n").split("\n")]
    cases = [case for case in cases if "not_applicable" not in case]
    runnable = [case for case in cases if Path(case.get("needs", "/")).exists()]
    if len(runnable) < len(cases):
        print(f"SKIPPED: {len(cases) - len(runnable)} cases need Pacemaker's resource agents")
    results = run_all(runnable, options.bin.resolve(), options.suite)
    for result in results:
        if options.show == name_of(result.case):
            print(f"{options.show} {result.case['name']}", *result.diff, sep="\n")
    found = {name_of(result.case): result.problems for result in results}
    return differences.judge(found, LIST, options.write)


if __name__ == "__main__":
    sys.exit(main())
