"""Plays random scenarios on Debian's Pacemaker and on Systole's package, and compares them.

The status is 0 if no unlisted difference was seen, and 77 where the machines cannot run.
"""
import argparse
import shutil
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from machines.nodes import enter_own_mounts, memory_disk, say
from twin.cases import check_case, write_case
from twin.comparison import Difference
from twin.drawing import STEPS, draw
from twin.labs import LOGS, Labs
from twin.reduction import reduce
from twin.systems import install


def main() -> int:
    options = parse()
    seeds = [] if options.cases else [*dict.fromkeys(
        first + offset for first in options.seed for offset in range(options.count))]
    if options.show:
        for scenario in map(draw, seeds):
            print(f"seed {scenario.seed}: {scenario.nodes} on {scenario.hosts},"
                  f" {'with' if scenario.quorum_device else 'no'} quorum device")
            print(*(f"{at:3} {step}" for at, step in enumerate(scenario.steps())), sep="\n")
        return 0
    if not enter_own_mounts():
        return 77
    with memory_disk() as disk, ThreadPoolExecutor(options.jobs) as pool:
        labs = Labs(*install(disk, options.package), options.plays)
        passed = [*pool.map(lambda seed: try_seed(labs, seed, options.tries), seeds),
                  *pool.map(lambda file: report(file.stem, check_case(labs, file)), options.cases)]
    say(f"{sum(passed)} of {len(passed)} scenarios have no unlisted difference")
    return 0 if all(passed) else 1


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser("ci/twin", description=__doc__)
    parser.add_argument("--seed", type=int, nargs="+", default=[1], metavar="N",
                        help="the first seed, or several (default: 1)")
    for name, default, meaning in (
            ("count", 1, "the number of scenarios from each seed on"),
            ("jobs", 2, "scenarios at once"),
            ("plays", 3, "the most plays of Pacemaker, to see whether it has a choice"),
            ("tries", 12, "the most shorter scenarios that are tried after a difference")):
        parser.add_argument(f"--{name}", type=int, default=default, metavar="N",
                            help=f"{meaning} (default: {default})")
    parser.add_argument("--show", action="store_true", help="only print the scenarios")
    parser.add_argument("--package", type=Path, metavar="DEB", help="another release of Systole")
    parser.add_argument("--cases", type=Path, nargs="+", default=[], metavar="FILE",
                        help="play these acceptance cases, on Systole alone")
    options = parser.parse_args()
    if min(options.count, options.jobs, options.plays) < 1 or options.tries < 0:
        parser.error("--count, --jobs and --plays are at least 1, and --tries is at least 0")
    for file in (options.package, *options.cases):
        if file and not file.is_file():
            parser.error(f"there is no file {file}")
    return options


def try_seed(labs: Labs, seed: int, tries: int) -> bool:
    scenario, folder = draw(seed), LOGS / str(seed)
    shutil.rmtree(folder, ignore_errors=True)
    found, steps = labs.judge(scenario, str(seed))
    if report(f"seed {seed}, compared up to step {steps - 1} of {STEPS}", found):
        return True
    shortest, difference = reduce(
        scenario, min(found, key=lambda each: each.step),
        lambda shorter: labs.judge(shorter, f"{seed}/shorter").unlisted, tries)
    write_case(shortest, difference, folder / "case.twin")
    say(f"seed {seed}: {folder} has the logs, and a case of {difference.step} steps")
    return False


def report(name: str, found: Sequence[Difference]) -> bool:
    say("\n".join([f"{'DIFFERS' if found else 'ok'}: {name}",
                   *(f"  step {each.step}, {each}" for each in found)]))
    return not found


if __name__ == "__main__":
    sys.exit(main())
