"""The command line of ci/test, which calls it in the checkout."""
import os
import shutil
import signal
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from runner import history, junit, selection, turns
from runner.catalogue import CONCERNS, Catalogue
from runner.report import Report
from runner.stages import Runner, Stage

USAGE = "usage: ci/test [lab [TRIAL...] | all [NAME...] | stage NAME...] [-OPTION OF MAVEN...]"

Plan = tuple[list[Stage], dict[str, str]]  # the stages, and the reasons for leaving others out


def fast(catalogue: Catalogue) -> Plan:
    left_out = {"the lab": "run ci/test lab"}
    if "turn-1" in turns.resting(catalogue.seed):
        left_out["commands"] = "it belongs to turn-1; run ci/test stage commands"
    stages = [*catalogue.sources(), *catalogue.comparisons()]
    return [stage for stage in stages if stage.name not in left_out], left_out


def whole(catalogue: Catalogue, names: Sequence[str]) -> Plan:
    """With names, only those stages, each in its whole length."""
    stages, left_out = named(catalogue, names) if names else (
        [stage for stage in catalogue.everything() if stage.name != "java-lab"], {})
    sources = {stage.name for stage in catalogue.sources()}
    first = [stage for stage in stages if stage.name in sources]
    if not names:  # the time limits of the trials do not hold beside the models
        first.sort(key=lambda stage: stage.name == "image")
        first[-1] = catalogue.image(needs="refinement")
    later = sorted((catalogue.unlocked(stage) for stage in stages if stage.name not in sources),
                   key=lambda stage: -stage.seconds)
    if any(stage.needs == "packages" for stage in later):
        first.append(catalogue.packages())
    return [*first, *later], left_out


def lab(catalogue: Catalogue) -> Plan:
    changed = history.changed_files()
    wanted = set(CONCERNS) if changed is None else selection.concerned(CONCERNS, changed)
    stages, left_out = selection.choose([catalogue.java_in_lab(), *catalogue.in_every_lab_run()],
                                        catalogue.trials(), wanted, catalogue.turn)
    return [catalogue.image(), *stages], left_out | {"the fast stages": "run ci/test"}


def named(catalogue: Catalogue, names: Sequence[str]) -> Plan:
    known = {stage.name: stage for stage in catalogue.everything()}
    if unknown := set(names) - set(known):
        sys.exit(f"there is no stage {min(unknown)}; there are {', '.join(known)}")
    if not any("build" in (name, known[name].needs) for name in names if name != "image"):
        known["image"] = catalogue.image()
    needed = {known[name].needs for name in names}
    first = [name for name in ("build", "image") if name in needed or name in names]
    return ([known[name] for name in dict.fromkeys([*first, *names])],
            {"the other stages": "they were not named"})


def number(variable: str, default: int, least: int) -> int:
    text = os.environ.get(variable) or str(default)
    if not text.isdecimal() or int(text) < least:
        sys.exit(f"{variable} is '{text}'; it has to be a whole number of at least {least}")
    return int(text)


def main() -> int:
    begun = time.monotonic()
    first_option = next((i for i, word in enumerate(sys.argv) if word.startswith("-")), None)
    words, maven = sys.argv[1:first_option], sys.argv[first_option:] if first_option else []
    if {"-h", "--help"} & set(maven) or words[:1] not in ([], ["lab"], ["all"], ["stage"]):
        sys.exit(USAGE)
    seed = number("SYSTOLE_SEED", history.tree_seed(), 0)
    # Most trials wait more than they compute.
    jobs = number("SYSTOLE_JOBS", 4 if words[:1] == ["all"] else 2, 1)
    out = Path("target/test", words[0] if words else "fast")
    catalogue = Catalogue(seed, words[:1] == ["all"], out, maven, history.turn())
    budget = float("inf")
    match words:
        case []:
            stages, left_out = fast(catalogue)
        case ["all", *names]:
            stages, left_out = whole(catalogue, names)
        case ["lab"]:
            stages, left_out = lab(catalogue)
            budget = selection.BUDGET_SECONDS
        case ["lab" | "stage", *names] if names:
            stages, left_out = named(catalogue, names)
        case _:
            sys.exit(USAGE)

    shutil.rmtree(out, ignore_errors=True)
    out.mkdir(parents=True)
    print(f"SYSTOLE_SEED={seed}; stages: {', '.join(stage.name for stage in stages)};"
          f" logs: {out}", flush=True)
    for each in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(each, lambda *_: sys.exit(130))  # so that the stages are ended
    results = Runner(out, jobs, budget).run(stages)
    report = Report(results, junit.read_reports(out), left_out, time.monotonic() - begun, seed)
    text = "\n".join(report.lines())
    (out / "report.txt").write_text(f"{text}\n")
    (out / "classes.txt").write_text("".join(f"{line}\n" for line in report.slowest_classes()))
    (out / "figures").write_text(f"{report.tests.figures()}\n")
    (out / "failures").write_text("".join(f"{line}\n" for line in report.failures()))
    print(text)
    return 0 if report.passed() else 1


if __name__ == "__main__":
    sys.exit(main())
