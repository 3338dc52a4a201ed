"""Runs the simulator, the laws and the parsers on new seeds, until a finding or the time's end."""
import argparse
import re
import secrets
import shutil
import sys
import time
import xml.etree.ElementTree as ET
from collections.abc import Callable, Iterator, Sequence
from itertools import count, cycle
from pathlib import Path

from runner import junit, seeds
from runner.stages import Runner, Stage, Status, end_stages_on_signals

OUT = Path("target/test/fuzz")
SEEDS_PER_ROUND = 1_000_000  # a test takes consecutive seeds, and none takes so many
ROUND_SECONDS = 600  # with the shrinking of a finding
SHRUNK = re.compile(r"again: ci/test-one (.*)")

# The arguments of ci/test-one. Each of these tests draws its values from -Dsystole.seed.
TARGETS = {
    "simulator": "ClusterSimulationTest#schedulesOfEachThemeKeepAllPromises",
    "parsers": "DocumentFuzzTest,ConversationFuzzTest",
    "laws": ",".join((
        "SchedulerPropertiesTest", "SimulatedExecutionTest",
        "InterruptedPlansTest#holdsForDrawnClusters", "ActionLawsTest#onDrawnCibs",
        "BatchLawTest", "PlanLawsTest#holdForDrawnClusters*")),
    "properties": "*Test -Dsurefire.includeJUnit5Engines=jqwik",
    "slow-operations": "SweepTest,OutagesTest",
}


def findings(folder: Path, seed: int) -> Iterator[str]:
    """A line for the file of seeds per failed test. A test that shrinks prints its own."""
    for file in sorted(folder.rglob("TEST-*.xml")):
        for test in ET.parse(file).iter("testcase"):
            for failure in [*test.findall("failure"), *test.findall("error")][:1]:
                name = test.attrib["classname"].rpartition(".")[2]
                method = re.split(r"\W", test.attrib["name"])[0]
                shrunk = SHRUNK.search(failure.text or "")
                yield shrunk[1] if shrunk else (
                    f"{name}{'#' if method else ''}{method} -Dsystole.seed={seed}")


def rounds(targets: Sequence[str], first: int,
           has_time: Callable[[], bool]) -> Iterator[tuple[str, int]]:
    for target, seed in zip(cycle(targets), count(first, SEEDS_PER_ROUND)):
        yield target, seed
        if not has_time():
            return


def passes(name: str, command: Sequence[str]) -> bool:
    results = Runner(OUT, 1).run([Stage(name, command, ROUND_SECONDS)])
    return results[0].status is Status.PASSED


def report(name: str, seed: int) -> None:
    print(*junit.read_reports(OUT / name).details, f"\nThe log is {OUT / name}.log.", sep="\n")
    lines = list(dict.fromkeys(findings(OUT / name, seed)))
    if not lines:
        print(f"No test has reported a failure. The seed was {seed}.")
    for number, line in enumerate(lines, 1):
        again = f"again-{number}"
        if passes(again, seeds.command(line, OUT / again)):
            print("This line does not repeat its finding, so the test is not deterministic:")
        else:
            print(f"Mend the fault, and add this line to {seeds.FILE}. ci/test-one takes it too:")
        print(line)


def main() -> int:
    parser = argparse.ArgumentParser(prog="ci/fuzz", description=__doc__)
    parser.add_argument("--minutes", type=float, default=10,
                        help="no round begins after this time, counted from the build's end;"
                             " default 10")
    parser.add_argument("--seed", type=int, default=secrets.randbelow(10**12),
                        help="the seed of the first round; by default a random one")
    parser.add_argument("--only", action="append", choices=TARGETS, help="only these tests")
    options = parser.parse_args()
    if not options.minutes > 0 or not 0 <= options.seed < 10**18:
        parser.error("--minutes has to be above 0, and --seed from 0 to 10^18")
    shutil.rmtree(OUT, ignore_errors=True)
    OUT.mkdir(parents=True)
    end_stages_on_signals()
    print(f"ci/fuzz --seed {options.seed} repeats this run; logs: {OUT}", flush=True)
    if not passes("build", ["tests/runner/build"]):
        sys.exit((OUT / "build.log").read_text(errors="replace"))
    end: float = time.monotonic() + 60 * options.minutes
    done = 0
    for target, seed in rounds(options.only or list(TARGETS), options.seed,
                               lambda: time.monotonic() < end):
        name, line = f"{target}-{seed}", f"{TARGETS[target]} -Dsystole.seed={seed}"
        if not passes(name, seeds.command(line, OUT / name)):
            report(name, seed)
            return 1
        shutil.rmtree(OUT / name)
        done += 1
    print(f"no finding in {done} rounds")
    return 0


if __name__ == "__main__":
    sys.exit(main())
