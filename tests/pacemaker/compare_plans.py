#!/usr/bin/python3
"""Compares the plans for random clusters with those of Pacemaker 2.1.5.

Each seed is a cluster in six situations. A plan has to have exactly the difference that
plan-differences.txt lists for it.
"""
import argparse
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import differences
import situations

CLUSTERS = 1000
REFUSED = "(refused, or no answer)"
LIST = Path(__file__).with_name("plan-differences.txt")


def changes(report: str) -> set[str]:
    """The transition summary without reasons and numbers of new instances: releases differ."""
    summary = report.partition("Transition Summary:")[2].partition("Executing Cluster")[0]
    lines = (" ".join(line.split()) for line in summary.splitlines())
    plain = (re.sub(r" due to .*?( \(blocked\))?$", r"\1", line[2:])
             for line in lines if line.startswith("* "))
    return {re.sub(r"^(Start \S+:)\d+ ", r"\1N ", line) for line in plain}


def plan(tools: Path, cib: Path) -> set[str]:
    report = situations.simulate(tools, cib, "-R")
    return {REFUSED} if report is None else changes(report)


def simulate(image: Path, folder: Path, cases: list[str]) -> None:
    """One process plans all cases in `folder`/xml, and writes its results beside them."""
    (folder / "manifest.tsv").write_text(
        "name\tgroup\targs\n" + "".join(f"{case}\trandom\t\n" for case in cases))
    subprocess.run([image / "bin/systole", "simulate", "--suite", folder, "--out", folder],
                   check=True, stdout=subprocess.DEVNULL)


def our_plans(image: Path, folder: Path, cases: list[str]) -> dict[str, set[str]]:
    simulate(image, folder, cases)
    return {case: changes((folder / f"summary/{case}.summary").read_text()) for case in cases}


def difference(ours: set[str], theirs: set[str]) -> list[str]:
    return [*(f"- {line}" for line in sorted(theirs - ours)),
            *(f"+ {line}" for line in sorted(ours - theirs))]


def parse_options(description: str, file: Path) -> tuple[argparse.Namespace, list[int]]:
    """The options of both comparisons, and the seeds of their clusters."""
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--image", type=Path, required=True)
    parser.add_argument("--other", type=Path, default=Path("/usr/sbin"),
                        help="the folder of Pacemaker's commands")
    parser.add_argument("--clusters", type=int, default=CLUSTERS, help="only the first N clusters")
    parser.add_argument("--write", action="store_true",
                        help=f"run the clusters of {file.name}, and store their differences there")
    parser.add_argument("--keep", type=Path, help="a folder for the CIBs and the results")
    options = parser.parse_args()
    if not 0 < options.clusters <= CLUSTERS:
        parser.error(f"--clusters is from 1 to {CLUSTERS}")
    listed = {int(case.partition("-")[0]) for case in differences.read(file.read_text())}
    return options, [seed for seed in range(1, options.clusters + 1)
                     if seed in listed or not options.write]


def main() -> int:
    options, seeds = parse_options(__doc__, LIST)
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(2) as threads:
        folder = options.keep or Path(scratch)
        (folder / "xml").mkdir(parents=True, exist_ok=True)

        def peer(seed: int) -> dict[str, set[str]]:
            return {file.stem: plan(options.other, file)
                    for file in situations.write_situations(seed, options.other, folder / "xml")}

        theirs = {case: lines for plans in threads.map(peer, seeds)
                  for case, lines in plans.items()}
        ours = our_plans(options.image, folder, list(theirs))
    found = {case: difference(ours[case], theirs[case]) for case in theirs}
    return differences.judge(found, LIST, options.write)


if __name__ == "__main__":
    sys.exit(main())
