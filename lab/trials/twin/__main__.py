"""Plays random scenarios on Debian's Pacemaker and on Systole's package, and compares them.

The status is 0 if no unlisted difference was seen and enough steps were compared.
It is 77 where the machines cannot run.
"""
import argparse
import shutil
import signal
import sys
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from harness.commands import say
from harness.debian import enter_own_mounts
from harness.machines import memory_disk
from twin.cases import check_case, write_case
from twin.comparison import Difference
from twin.drawing import HELD, STEPS, draw
from twin.labs import LOGS, Labs, Verdict
from twin.player import INTERRUPTED
from twin.reduction import reduce
from twin.scenario import Scenario
from twin.systems import install_pacemaker

LEAST_PERCENT = 90  # of the steps have to be compared


def main() -> int:
    options = parse()
    seeds = [] if options.cases else [*dict.fromkeys(
        first + offset for first in options.seed for offset in range(options.count))]
    scenarios = [draw(seed, options.held) for seed in seeds]
    if options.show:
        for scenario in scenarios:
            print(f"seed {scenario.seed}: {scenario.nodes} on {scenario.hosts},"
                  f" {'with' if scenario.quorum_device else 'no'} quorum device")
            print(*(f"{at:3} {step}" for at, step in enumerate(scenario.steps())), sep="\n")
        return 0
    for each in (signal.SIGINT, signal.SIGTERM):
        signal.signal(each, interrupt)
    if obstacle := enter_own_mounts():
        say(f"SKIPPED: {obstacle}")
        return 77
    with memory_disk() as disk, ThreadPoolExecutor(options.jobs) as pool:
        labs = Labs(install_pacemaker(disk), options.package, options.plays)
        say(f"Pacemaker is {labs.release}")
        if options.record:
            return int(not all([*pool.map(lambda each: record(labs, each), scenarios)]))
        if not options.resume:
            for name in (*map(str, seeds), *(file.stem for file in options.cases)):
                shutil.rmtree(LOGS / name, ignore_errors=True)
        verdicts = [*pool.map(lambda each: try_seed(labs, each, options.tries), scenarios)]
        passed = [*(not verdict.comparison.unlisted for verdict in verdicts),
                  *pool.map(lambda file: report(file.stem, check_case(labs, file)), options.cases)]
    enough = not verdicts or report_share(verdicts)
    say(f"{sum(passed)} of {len(passed)} scenarios have no unlisted difference")
    return 0 if all(passed) and enough else 1


def interrupt(*_: object) -> None:
    """Each play ends before its next act, and turns its nodes off."""
    INTERRUPTED.set()
    sys.exit(1)


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser("ci/twin", description=__doc__)
    parser.add_argument("--seed", type=int, nargs="+", default=[1], metavar="N",
                        help="the first seed, or several (default: 1)")
    for name, default, meaning in (
            ("count", 1, "the number of scenarios from each seed on"),
            ("held", HELD, "the most steps of a scenario that hold an agent"),
            ("jobs", 2, "scenarios at once"),
            ("plays", 3, "the most plays of Pacemaker, to see whether it has a choice"),
            ("tries", 12, "the most shorter scenarios that are tried after a difference")):
        parser.add_argument(f"--{name}", type=int, default=default, metavar="N",
                            help=f"{meaning} (default: {default})")
    parser.add_argument("--show", action="store_true", help="only print the scenarios")
    parser.add_argument("--record", action="store_true",
                        help="only play on Pacemaker, until --plays records are kept")
    parser.add_argument("--resume", action="store_true",
                        help="judge Systole's records of the last run, and play only the missing")
    parser.add_argument("--package", type=Path, metavar="DEB", help="another release of Systole")
    parser.add_argument("--cases", type=Path, nargs="+", default=[], metavar="FILE",
                        help="play these acceptance cases, on Systole alone")
    options = parser.parse_args()
    if min(options.count, options.jobs, options.plays) < 1 or options.tries < 0:
        parser.error("--count, --jobs and --plays are at least 1, and --tries is at least 0")
    if not 0 <= options.held <= STEPS:
        parser.error(f"--held is 0 to {STEPS}")
    if options.record and options.cases:
        parser.error("--cases are not played on Pacemaker, so there is nothing to --record")
    for file in (options.package, *options.cases):
        if file and not file.is_file():
            parser.error(f"there is no file {file}")
    return options


def record(labs: Labs, scenario: Scenario) -> bool:
    plays = labs.record(scenario, str(scenario.seed), labs.most_plays)
    troubles = [each[-1].trouble for each in plays if each[-1].trouble]
    say("; ".join([f"seed {scenario.seed}: {len(plays)} recorded", *troubles]))
    return len(troubles) < len(plays)


def try_seed(labs: Labs, scenario: Scenario, tries: int) -> Verdict:
    seed = str(scenario.seed)
    verdict = labs.judge_to_the_end(scenario, seed)
    found, compared = verdict.comparison.unlisted, verdict.comparison.compared
    if not report(f"seed {seed}, {len(compared)} of {STEPS} steps compared", found):
        shortest, difference = reduce(
            verdict.scenario, min(found, key=lambda each: each.step),
            lambda shorter: labs.judge(shorter, f"{seed}/shorter").comparison.unlisted, tries)
        write_case(shortest, difference, LOGS / seed / "case.twin")
        say(f"seed {seed}: {LOGS / seed} has the logs, and a case of {difference.step} steps")
    return verdict


def report_share(verdicts: Sequence[Verdict]) -> bool:
    compared = [each.ours[step] for each in verdicts for step in each.comparison.compared]
    percent = 100 * len(compared) // (STEPS * len(verdicts))
    say(f"{len(compared)} of {STEPS * len(verdicts)} steps were compared: {percent} %, of at least"
        f" {LEAST_PERCENT} %. In {sum(bool(step.held) for step in compared)} an agent was held")
    needed = Counter(name for each in verdicts for name in each.comparison.reasons)
    say("entries of differences.txt, each with the number of scenarios that needed it: "
        + ", ".join(f"{name} {count}" for name, count in needed.most_common()))
    return percent >= LEAST_PERCENT


def report(name: str, found: Sequence[Difference]) -> bool:
    say("\n".join([f"{'DIFFERS' if found else 'ok'}: {name}",
                   *(f"  step {each.step}, {each}" for each in found)]))
    return not found


if __name__ == "__main__":
    sys.exit(main())
