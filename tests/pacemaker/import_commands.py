#!/usr/bin/env python3
"""Turns Pacemaker's tests of its commands into data: import_commands.py PACEMAKER_CHECKOUT FOLDER

It writes SUITE.jsonl with one case per line, and input/ with the files that the cases read.
"""
import json
import re
import shutil
import sys
import types
from pathlib import Path
from typing import Any

from command_recorder import Json, Recorder

# Pacemaker logs these lines to standard error only for the suite.
LOGGED = re.compile(r"^\w+ \t(trace|debug|info|notice|warning|error|crit):")
# These are the messages of one validation library.
VALIDATOR = re.compile(
    r"^(Invalid attribute \S+ for element \S+|Element \S+ has extra content: \S+)$")
MARKER = re.compile(r"^=#=#=#= (Begin test|Current cib after|End test): (.*) =#=#=#=$")


class Tomorrow:
    """Replaces the suite's `datetime`. The runner fills in the day after its own run."""

    @classmethod
    def now(cls) -> "Tomorrow":
        return cls()

    def __add__(self, _: object) -> "Tomorrow":
        return self

    def strftime(self, _: str) -> str:
        return "{tomorrow}"


def load_suites(checkout: Path) -> list[Any]:
    """Runs the suite's program, with stand-ins for the modules that only a build has."""
    stand_ins: dict[str, Json] = {
        "pacemaker": {"__path__": [str(checkout / "python/pacemaker")]},
        "pacemaker._library": {"_libcrmcommon": None},
        "pacemaker._cts": {"__path__": []},
        "pacemaker._cts.environment": {"set_cts_path": None},
        "pacemaker._cts.errors": {"XmlValidationError": Exception},
        "pacemaker._cts.validate": {"validate": None}}
    for name, content in stand_ins.items():
        sys.modules[name] = types.ModuleType(name)
        vars(sys.modules[name]).update(content)
    program = checkout / "cts/cts-cli.in"
    names: Json = {"__name__": "suite", "__file__": str(program)}
    exec(compile(program.read_text(encoding="utf-8"), program, "exec"), names)
    names["datetime"] = Tomorrow
    return [suite() for suite in names["regression_classes"]]


def portable(lines: list[str]) -> str:
    text = "\n".join(line for line in lines if not LOGGED.match(line) and not VALIDATOR.match(line))
    return text.replace("CTS_CLI_DATA", "{data}").replace("/tmp/cts-cli.shadow/", "{work}/")


def add_expected(cases: list[Json], file: Path) -> None:
    """Gives each case its expected output, and the CIB after it if the file has one."""
    waiting = iter(cases)
    case: Json = {}
    part: list[str] = []
    for line in file.read_text(encoding="utf-8").split("\n"):
        marker = MARKER.match(line)
        if not marker:
            part.append(line)
            continue
        if marker[1] == "Begin test":
            case = next(waiting, {"name": "the end"})
            if case["name"] != marker[2]:
                sys.exit(f"{file}: expected {case['name']!r}, found {marker[2]!r}")
        else:
            case["cib_after" if "output" in case else "output"] = portable(part)
        if marker[1] == "End test":
            case.setdefault("cib_after", None)
            if (status := re.search(r"\((\d+)\)$", marker[2])) and int(status[1]) != case["status"]:
                sys.exit(f"{file}: {case['name']}: two different exit statuses are expected")
        part = []
    if next(waiting, None):
        sys.exit(f"{file} has fewer results than the suite has cases")


def main(checkout: Path, folder: Path) -> None:
    inputs, total = checkout / "cts/cli", 0
    (folder / "input").mkdir(parents=True, exist_ok=True)
    for suite in load_suites(checkout):
        recorder = Recorder(suite.name, str(inputs))
        for item in suite.tests:
            recorder.visit(item)
        add_expected(recorder.cases, inputs / f"regression.{suite.name}.exp")
        for case in recorder.cases:
            names = set(re.findall(r"\{data\}/([\w.-]+)", json.dumps(case)))
            case["files"] = sorted(name for name in names if (inputs / name).is_file())
            for name in case["files"]:
                shutil.copyfile(inputs / name, folder / "input" / name)
        lines = (json.dumps(case, ensure_ascii=False) + "\n" for case in recorder.cases)
        (folder / f"{suite.name}.jsonl").write_text("".join(lines), encoding="utf-8")
        total += len(recorder.cases)
    print(f"{folder}: {total} cases")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]))
