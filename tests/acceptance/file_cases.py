#!/usr/bin/env python3
"""Runs commands of an image on small files, and checks what they print. See README.md."""
import argparse
import os
import re
import signal
import subprocess
import sys
import tempfile
import threading
import xml.etree.ElementTree as ET
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from case_file import TAGS, Case, Command, read_case
from harness.processes import tool_environment

HANG_SECONDS = 1200  # on the clock
CRASH = re.compile(r"^Exception in thread.*|^.*\n\s+at [\w.$/@<>-]+\(.*\)$"
                   r"|^.*Triggered fatal assertion.*", re.M)


@dataclass
class Answer:
    status: int
    output: str  # standard output, then standard error
    document: str  # standard output
    seconds: float
    megabytes: float


def execute(command: Command, folder: Path, tools: Path) -> Answer:
    environment = tool_environment(tools, folder) | {"TZ": "UTC", "CIB_shadow_dir": str(folder)}
    with tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as err:
        process = subprocess.Popen(
            ["/bin/sh", "-c", command.line], cwd=folder, env=environment,
            stdin=subprocess.DEVNULL, stdout=out, stderr=err, start_new_session=True)
        limit = threading.Timer(HANG_SECONDS, os.killpg, [process.pid, signal.SIGKILL])
        limit.start()
        _, status, usage = os.wait4(process.pid, 0)
        limit.cancel()
        process.returncode = os.waitstatus_to_exitcode(status)
        out.seek(0)
        err.seek(0)
        document, errors = (file.read().decode("utf-8", "replace") for file in (out, err))
    return Answer(process.returncode, document + errors, document,
                  usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def lines_under(output: str, heading: str) -> list[str]:
    """The lines from a heading to the next one, or all lines, with single spaces."""
    lines = [re.sub(r"[ \t]+", " ", line).strip(" ") for line in output.split("\n")]
    if not heading:
        return lines
    start = next((i for i, line in enumerate(lines) if line.startswith(heading)), len(lines))
    part = lines[start + 1:]
    return part[:next((i for i, line in enumerate(part) if re.match(r"[A-Z][\w ]+:$", line)), None)]


def value_at(place: str, answer: Answer, folder: Path) -> str:
    file, _, path = place.partition(" ")
    path, _, attribute = path.partition("/@")
    try:
        root = ET.fromstring(answer.document if file == "output" else (folder / file).read_bytes())
    except (OSError, ET.ParseError) as problem:
        return f"({problem})"
    elements = root.findall(path)
    if not attribute:
        return str(len(elements))
    return elements[0].get(attribute, "(none)") if elements else "(no such element)"


def crash(command: Command, answer: Answer) -> str | None:
    """Finds what is wrong in every case."""
    limit = command.processor_seconds()
    if answer.status == -signal.SIGKILL:
        return f"it had not ended after {HANG_SECONDS} s"
    if answer.seconds > limit:
        return f"it took {answer.seconds:.1f} s of processor time, {limit:g} s are allowed"
    if not 0 <= answer.status <= 128:
        return f"ended by signal {abs(answer.status) % 128}"
    trace = CRASH.search(answer.output)
    return f"a crash: {trace[0].splitlines()[0][:150]}" if trace else None


def in_order(texts: list[str], lines: list[str]) -> bool:
    places = [next((i for i, line in enumerate(lines) if text in line), -1) for text in texts]
    return -1 not in places and all(first < then for first, then in zip(places, places[1:]))


def difference(command: Command, answer: Answer, folder: Path) -> str | None:
    """The first check of the command that fails."""
    lines = lines_under(answer.output, "")
    for check, text in command.checks:
        text = re.sub(r"\\u([0-9a-f]{4})", lambda code: chr(int(code[1], 16)), text)
        choices = text.split(" || ")
        match check:
            case "under":
                lines = lines_under(answer.output, text)
            case "status" if not (str(answer.status) in choices
                                  or text == "not 0" and answer.status):
                first = next(filter(None, lines), "nothing printed")
                return f"status {answer.status} instead of {text} ({first[:150]})"
            case "has" if not any(choice in line for choice in choices for line in lines):
                return f"no line has {text!r}"
            case "lacks" if found := [line for line in lines if text in line]:
                return f"there must not be {found[0][:150]!r}"
            case "order" if not in_order(text.split(" >> "), lines):
                return f"not there in this order: {text}"
            case "value":
                place, _, wanted = text.rpartition(" = ")
                if (value := value_at(place, answer, folder)) != wanted:
                    return f"{place} is {value}, not {wanted}"
            case "megabytes" if answer.megabytes > float(text):
                return f"it took {answer.megabytes:.0f} MB, {text} are allowed"
    return None


def failure(case: Case, tools: Path, show: bool = False) -> str | None:
    with tempfile.TemporaryDirectory(prefix="case-") as name:
        folder = Path(name)
        for file, data in case.files.items():
            (folder / file).write_bytes(data)
        for command in case.commands:
            answer = execute(command, folder, tools)
            if reason := crash(command, answer) or difference(command, answer, folder):
                return f"{reason} [{command.line}]" + (f"\n{answer.output}" if show else "")
    return None if case.commands else "it runs nothing"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", required=True, type=Path, help="the folder of the commands")
    parser.add_argument("--cases", type=Path, default=Path(__file__).parent)
    parser.add_argument("--only", default="", help="a part of the path")
    parser.add_argument("--tag", choices=TAGS, help="only the cases with this tag")
    parser.add_argument("--show", action="store_true", help="print the output of a failure")
    options = parser.parse_args()
    names = {str(path.relative_to(options.cases).with_suffix("")): path
             for path in sorted(options.cases.rglob("*.case"))}
    cases = [read_case(path, name) for name, path in names.items() if options.only in name]
    cases = [case for case in cases if options.tag in (None, case.tag)]
    failed = 0
    with ThreadPoolExecutor(2) as pool:
        reasons = pool.map(lambda case: failure(case, options.bin.resolve(), options.show), cases)
        for case, reason in zip(cases, reasons):
            print(f"FAILS {case.name}: {reason}" if reason else f"ok    {case.name}", flush=True)
            failed += reason is not None
    print(f"{len(cases) - failed} passed, {failed} failed")
    return int(failed > 0 or not cases)


if __name__ == "__main__":
    sys.exit(main())
