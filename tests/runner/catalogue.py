"""The stages that build and run tests, and the fixed content of each command of ci/test."""
import os
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from runner import trials
from runner.stages import Stage
from runner.trials import CLUSTER_CASES, DEBIAN, IMAGE, INSTALL, LAB, on_image

# A stage that others wait for, or that takes long, comes early.
QUICK = ("scripts", "java", "refinement", "releases", "failover", "file-cases")
SLOW = ("refinement-slow", "java-slow", "seeds", "file-cases-slow", "commands")
SHORT_LAB = ("java-lab", "some-twin", "some-faults", "some-cluster-cases", "scripts-lab",
             "file-cases-lab", "agents", "callers", "some-plans", "some-graphs")

FILE_CASES = f"tests/acceptance/file_cases.py --bin {IMAGE}/bin --tag"
SOME_CLUSTER_CASES = ("lost-node-recovered", "monitor-failure-recovered", "migration-source-lost",
                      "level-second-when-first-fails", "remote-node-unreachable",
                      "switchover-moves-the-role-once", "attrd-updater-of-an-agent",
                      "writes-outlast-a-slow-fencing")


@dataclass(frozen=True)
class Catalogue:
    """Paths are relative to the checkout, which has to be the working folder."""

    out: Path
    maven: Sequence[str] = ()
    whole: bool = False  # the Java tests have their full counts, and use no stored result

    def everything(self) -> list[Stage]:
        return [*self.builds(), *self.without_root(), *self.surroundings(), *trials.everything(),
                *self.short_forms()]

    def tests(self, name: str, modules: str, tags: str, seconds: float) -> Stage:
        """The Java tests of the modules whose folders match a pattern."""
        counts = ["-Dsystole.all=true"] if self.whole else []
        return Stage(name, ["tests/runner/java", str(self.out / name), modules, tags, *counts,
                            *self.maven],
                     seconds * (10 if self.whole else 1),
                     needs="build" if modules == "^impl/" else "image")

    def builds(self) -> list[Stage]:
        return [Stage("build", ["tests/runner/build", *self.maven], 150),
                Stage("image", ["tests/runner/image", IMAGE], 40,
                      needs="" if os.environ.get("SYSTOLE_IMAGE") else "build"),
                on_image("packages", f"ci/package --out {self.out}/packages deb rpm", 60)]

    def without_root(self) -> list[Stage]:
        return [
            Stage("scripts", ["tests/runner/scripts"], 30),
            self.tests("java", "^impl/", "quick", 300),
            self.tests("refinement", "^refinement", "quick", 240),
            on_image("file-cases", f"{FILE_CASES} quick", 60),
            on_image("releases", "tests/releases/check", 60),
            on_image("failover", f"{IMAGE}/bin/systole demo --once", 60),
            self.tests("java-slow", "^impl/", "slow", 1200),
            self.tests("refinement-slow", "^refinement", "slow", 1200),
            Stage("seeds", ["python3", "-m", "runner.seeds", str(self.out / "seeds")], 120,
                  needs="build"),
            on_image("file-cases-slow", f"{FILE_CASES} slow", 40),
            on_image("commands", "tests/pacemaker/compare commands", 120),
            Stage("lint", ["ci/lint"], 480)]

    def surroundings(self) -> list[Stage]:
        """The tests with installed programs, at another date, for another user, on the image."""
        future = replace(self, whole=False).tests("future", "^impl/", "quick-and-slow", 1500)
        return [replace(self.tests("java-lab", ".", "lab", 480), lock=LAB),
                Stage("scripts-lab", [INSTALL, "curl,gcc,iproute2,libc6-dev,python3-pytest",
                                      "tests/runner/scripts", "--pattern", "lab_*.py"], 30),
                on_image("file-cases-lab",
                         f"{INSTALL} fence-agents,cluster-glue {FILE_CASES} lab", 10),
                replace(future, command=["tests/runner/in-ten-years", *future.command]),
                Stage("unprivileged", ["tests/runner/unprivileged", str(self.out), *self.maven],
                      1800),
                on_image("image-graphs", "tests/runner/image-graphs", 900)]

    def short_forms(self) -> list[Stage]:
        """Parts of longer stages, for `ci/test lab`."""
        cases = " ".join(f"--only {name}" for name in SOME_CLUSTER_CASES)
        return [on_image("some-twin", "ci/twin --seed 211 --tries 0", 300, DEBIAN),
                on_image("some-faults", "ci/faults --seed 1 --count 5", 150, LAB),
                on_image("some-cluster-cases", f"{CLUSTER_CASES} {cases}", 160, LAB),
                on_image("some-plans", "tests/pacemaker/compare plans --clusters 20", 15),
                on_image("some-graphs", "tests/pacemaker/compare graphs --clusters 200", 15)]

    def unlocked(self, stage: Stage) -> Stage:
        """Lets a trial run beside others of its kind."""
        if stage.lock == LAB:
            return replace(stage, command=["lab/nodes/own-lab", *stage.command], lock="")
        if stage.lock == DEBIAN:
            made = f"SYSTOLE_PACKAGES={self.out.absolute()}/packages"
            return replace(stage, command=["env", made, *stage.command], needs="packages", lock="")
        return stage
