"""The command line of ci/test, which calls it in the checkout."""
import os
import shutil
import sys
import time
from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path

from runner import junit
from runner.catalogue import QUICK, SHORT_LAB, SLOW, Catalogue
from runner.report import Report
from runner.stages import Runner, Stage, end_stages_on_signals

USAGE = ("usage: ci/test [slow | lab [TRIAL...] | all [NAME...] | stage NAME...]"
         " [-OPTION OF MAVEN...]")


def with_needs(names: Sequence[str], stages: Iterable[Stage]) -> list[Stage]:
    """The named stages. The stages that they need come first."""
    known = {stage.name: stage for stage in stages}
    if unknown := set(names) - set(known):
        sys.exit(f"there is no stage {min(unknown)}; there are {', '.join(known)}")

    def needs(name: str) -> list[str]:
        first = known[name].needs
        return [*needs(first), first] if first else []

    return [known[name] for name in dict.fromkeys(
        [*(first for name in names for first in needs(name)), *names])]


def whole(catalogue: Catalogue, names: Sequence[str]) -> list[Stage]:
    """The named stages, or all but the short forms. Each trial has a lab of its own."""
    stages = [catalogue.unlocked(stage) for stage in catalogue.everything()]
    if names:
        return with_needs(names, stages)
    first = [*catalogue.builds(), *catalogue.without_root()]
    # The time limits of the trials do not hold beside the models.
    later = [replace(stage, after="refinement-slow") for stage in stages
             if stage not in [*first, *map(catalogue.unlocked, catalogue.short_forms())]]
    return [*first, *sorted(later, key=lambda stage: -stage.seconds)]


def plan(words: Sequence[str], catalogue: Catalogue) -> list[Stage]:
    match words:
        case []:
            names: Sequence[str] = QUICK
        case ["slow"]:
            names = SLOW
        case ["lab"]:
            names = SHORT_LAB
        case ["lab" | "stage", *named] if named:
            names = named
        case ["all", *named]:
            return whole(replace(catalogue, whole=True), named)
        case _:
            sys.exit(USAGE)
    return with_needs(names, catalogue.everything())


def jobs(default: int) -> int:
    text = os.environ.get("SYSTOLE_JOBS") or str(default)
    if not text.isdecimal() or int(text) < 1:
        sys.exit(f"SYSTOLE_JOBS is '{text}'; it has to be a whole number of at least 1")
    return int(text)


def main() -> int:
    begun = time.monotonic()
    first_option = next((i for i, word in enumerate(sys.argv) if word.startswith("-")), None)
    words, maven = sys.argv[1:first_option], sys.argv[first_option:] if first_option else []
    if {"-h", "--help"} & set(maven):
        sys.exit(USAGE)
    out = Path("target/test", words[0] if words else "quick")
    stages = plan(words, Catalogue(out, maven))
    # Most trials wait more than they compute.
    runner = Runner(out, jobs(4 if out.name == "all" else 2))
    if out.name in ("quick", "slow"):
        os.environ["SYSTOLE_INSTALL_NOTHING"] = "1"
    if not words:  # a quick test that needs Pacemaker's data then fails on every machine
        os.environ["SYSTOLE_SUITES"] = str(out / "no-suites")

    shutil.rmtree(out, ignore_errors=True)
    out.mkdir(parents=True)
    print(f"stages: {', '.join(stage.name for stage in stages)}; logs: {out}", flush=True)
    end_stages_on_signals()
    results = runner.run(stages)
    report = Report(results, junit.read_reports(out), time.monotonic() - begun,
                    may_skip=bool(words))
    text = "\n".join(report.lines())
    (out / "report.txt").write_text(f"{text}\n")
    (out / "classes.txt").write_text("".join(f"{line}\n" for line in report.slowest_classes()))
    (out / "figures").write_text(f"{report.tests.figures()}\n")
    (out / "failures").write_text("".join(f"{line}\n" for line in report.failures()))
    print(text)
    return 0 if report.passed() else 1


if __name__ == "__main__":
    sys.exit(main())
