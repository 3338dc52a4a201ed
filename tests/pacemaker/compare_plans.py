#!/usr/bin/python3
"""Compares the plans for random clusters with those of Pacemaker 2.1.5.

Each seed is a cluster in six situations. A plan may differ only if plan-differences.txt lists it,
and a listed plan must differ.
"""
import argparse
import collections
import random
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import situations

LISTED_SEEDS = range(1, 1001)
REFUSED = "(refused, or no answer)"
LIST = Path(__file__).with_name("plan-differences.txt")
CASE = re.compile(r"\d+-(?:cold|settled|lost|aside|changed|failed|troubled)")


def reasons(text: str) -> dict[str, str]:
    """By case, the title of its paragraph."""
    found = {}
    for paragraph in text.split("\n\n"):
        title = paragraph.strip().partition("\n")[0]
        for line in paragraph.splitlines():
            if line.startswith("  "):
                found.update(dict.fromkeys(CASE.findall(line), title))
    return found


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


def compare(ours: dict[str, set[str]], theirs: dict[str, set[str]], listed: dict[str, str]) -> int:
    """Prints the result, and returns how many cases contradict the list."""
    explained: collections.Counter[str] = collections.Counter()
    wrong = 0
    for case, own in ours.items():
        if (own != theirs[case]) != (case in listed):
            wrong += 1
            print(f"{case}: " + ("is listed and equal" if case in listed else "differs"))
            for sign, lines in (("-", theirs[case] - own), ("+", own - theirs[case])):
                print(*(f"  {sign} {line}\n" for line in sorted(lines)), sep="", end="")
        elif case in listed:
            explained[listed[case]] += 1
    for reason, count in explained.most_common():
        print(f"{count:5} {reason}")
    print(f"{len(ours)} plans, {explained.total()} listed differences, {wrong} against the list")
    return wrong


def parse_options(description: str) -> tuple[argparse.Namespace, list[int]]:
    """The options of both comparisons, and the seeds of the clusters that they choose."""
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--image", type=Path, required=True)
    parser.add_argument("--other", type=Path, default=Path("/usr/sbin"),
                        help="the folder of Pacemaker's commands")
    parser.add_argument("--sample", type=int, default=len(LISTED_SEEDS),
                        help="so many clusters, chosen by --seed")
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--keep", type=Path, help="a folder for the CIBs and the results")
    options = parser.parse_args()
    if not 0 < options.sample <= len(LISTED_SEEDS):
        parser.error(f"--sample is from 1 to {len(LISTED_SEEDS)}")
    if options.sample < len(LISTED_SEEDS):
        print(f"SAMPLED: {options.sample} of {len(LISTED_SEEDS)} random clusters", flush=True)
    return options, sorted(random.Random(options.seed).sample(LISTED_SEEDS, options.sample))


def main() -> int:
    options, seeds = parse_options(__doc__)
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(2) as threads:
        folder = options.keep or Path(scratch)
        (folder / "xml").mkdir(parents=True, exist_ok=True)

        def peer(seed: int) -> dict[str, set[str]]:
            return {file.stem: plan(options.other, file)
                    for file in situations.write_situations(seed, options.other, folder / "xml")}

        theirs = {case: lines for plans in threads.map(peer, seeds)
                  for case, lines in plans.items()}
        ours = our_plans(options.image, folder, list(theirs))
    return int(compare(ours, theirs, reasons(LIST.read_text())) > 0)


if __name__ == "__main__":
    sys.exit(main())
