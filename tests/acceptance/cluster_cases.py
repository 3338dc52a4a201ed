#!/usr/bin/env python3
"""Runs cases on small clusters of this machine, and checks what the agents did. See README.md."""
import argparse
import json
import re
import shutil
import signal
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

from expectations import check, matching, since
from harness.processes import ANSWER_SECONDS, PAUSE_SECONDS
from harness.waiting import comes_true
from short_cib import configuration, repeated
from small_cluster import Cluster, Difference

JOIN_SECONDS = 120

Step = dict[str, Any]


def wrong_answer(step: Step, status: int, text: str) -> str | None:
    short = " / ".join(filter(None, map(str.strip, text.splitlines())))[:160] or "nothing"
    if status != step.get("status", status):
        return f"ended with {status}, not {step['status']}: {short}"
    for pattern in step.get("says-not", []):
        if found := re.search(pattern, text, re.MULTILINE):
            return f"prints '{found[0]}'"
    for pattern in step.get("says", []):
        if not re.search(pattern, text, re.MULTILINE):
            return f"does not print '{pattern}': {short}"
    return None


def run_command(cluster: Cluster, step: Step, node: str) -> None:
    """Repeats the command for `within` seconds, until its answer is right."""
    limit = float(step.get("limit", ANSWER_SECONDS))
    wrong: str | None = None

    def is_right() -> bool:
        nonlocal wrong
        wrong = wrong_answer(step, *cluster.run(step["run"], node, limit))
        return not wrong

    if not comes_true(is_right, float(step.get("within", 0)), PAUSE_SECONDS):
        raise Difference(f"'{step['run']}' {wrong}")


def load(cluster: Cluster, sections: dict[str, list[str]], node: str) -> None:
    text = configuration(sections, cluster.all_nodes)
    text = text.replace("@DIR@", str(cluster.folder)).replace("@PORT@", str(cluster.spare_port))
    (cluster.folder / "load.xml").write_text(text, encoding="utf-8")
    run_command(cluster, {"run": "cibadmin --replace -o configuration -x load.xml",
                          "status": 0, "within": 15}, node)


def take(cluster: Cluster, step: Step) -> None:
    """The first key of a step names its kind."""
    kind, value = next(iter(step.items()))
    node, limit = step.get("on", cluster.nodes[0]), float(step.get("limit", ANSWER_SECONDS))
    if kind != "until":
        cluster.note(f"{kind} {value if isinstance(value, str) else ''}".strip())
    match kind:
        case "load":
            load(cluster, value, node)
            cluster.rest(node, float(step.get("limit", 20)))
        case "run":
            run_command(cluster, step, node)
        case "until":
            cluster.wait(f"'{value}'", limit, lambda: int(step.get("times", 1)) <= len(
                matching(since(cluster.log(), step.get("after")), value)))
        case "quiet":
            cluster.wait(f"no call for {value} s", limit, lambda: cluster.is_silent(float(value)))
        case "rest":
            cluster.rest(node, float(value))
        case "tell":
            for resource in repeated(value):
                cluster.tell(resource, step["to"])
        case "power-off":
            cluster.cut_power(value)
        case "kill":
            cluster.kill(f"{cluster.folder}/{node}/systole.xml", f"Systoled {value}")
        case "start":
            cluster.start(value)
            if not step.get("at-once"):
                cluster.wait(f"{value} has joined", JOIN_SECONDS, lambda: cluster.joined([value]))
        case "stop" | "ends":
            if kind == "stop":
                socket = cluster.folder / value / "run/supervisor.sock"
                cluster.wait(f"{value} takes commands", limit,
                             lambda: socket.exists() or cluster.has_ended(value))
                cluster.run("systole node stop", value, limit)
            cluster.wait(f"{value} has ended", limit, lambda: cluster.has_ended(value))
        case "members":
            cluster.wait(f"{' '.join(value)} are members", limit, lambda: cluster.joined(value))
        case _:
            raise Difference(f"the case has an unknown step '{kind}'")


def run_case(image: Path, folder: Path, case: dict[str, Any]) -> None:
    cluster = Cluster(image, folder, case)
    try:
        for node in cluster.nodes + cluster.remotes:
            cluster.start(node)
        cluster.wait("all nodes have joined", JOIN_SECONDS, lambda: cluster.joined(cluster.nodes))
        for step in case["steps"]:
            take(cluster, step)
        for expectation in case.get("expect", []):
            check(cluster.log(), expectation)
    finally:
        cluster.end()


def passes(image: Path, path: Path, processes: str, keep: bool) -> bool:
    """Runs a case and prints its line. The scratch folder of a failure stays."""
    folder, begun = Path(tempfile.mkdtemp(prefix="cluster-case-")), time.monotonic()
    problem = ""
    try:
        run_case(image, folder,
                 {"processes": processes} | json.loads(path.read_text(encoding="utf-8")))
    except Difference as difference:
        problem, keep = f"  {difference}", True
    finally:
        if not keep:
            shutil.rmtree(folder, ignore_errors=True)
    print(f"{'FAILS' if problem else 'ok':5} {path.stem:44} {time.monotonic() - begun:4.0f} s"
          f"{problem}{f'  [{folder}]' if keep else ''}", flush=True)
    return not problem


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--image", type=Path, required=True)
    parser.add_argument("--cases", type=Path, default=Path(__file__).parent)
    parser.add_argument("--only", action="append", default=[], help="a part of the name")
    parser.add_argument("--processes", choices=("compact", "node", "supervisor"), default="compact",
                        help="the mode of systoled, unless a case names one; the unit runs node")
    parser.add_argument("--keep", action="store_true", help="keep the scratch folders")
    options = parser.parse_args()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(130))  # so that the nodes are ended
    paths = [path for path in sorted(options.cases.rglob("*.json"))
             if any(name in path.stem for name in options.only or [""])]
    passed = sum(passes(options.image.resolve(), path, options.processes, options.keep)
                 for path in paths)
    print(f"{passed} passed, {len(paths) - passed} failed")
    return int(passed < len(paths) or not paths)


if __name__ == "__main__":
    sys.exit(main())
