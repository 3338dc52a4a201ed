"""All stages, with their commands and times, and the folders that each trial concerns."""
import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from runner import turns
from runner.stages import Stage

IMAGE = "target/test/image"
LAB = "/tmp/lab"  # a machine has one
DEBIAN = "Debian machines"  # two such trials would leave a short run no processor
UNIT_TESTS = "unit tests"  # a module has one folder for its classes, and one for its reports

DAEMONS = "impl/daemons/src/main/java/io/systole/daemons/"
TOOLS = "impl/tools/src/main/java/io/systole/tools/"
ADMIN = "impl/admin/src/main/java/io/systole/admin/"
PROTOCOLS = "impl/protocols/src/main/java/io/systole/protocol/"
MACHINES = ("lab/nodes/debian-node", "lab/trials/machines/", "ci/packag", "impl/dist/src/package/",
            *(f"lab/harness/{name}" for name in ("machines", "debian", "software", "web_cluster")),
            "impl/dist/src/libexec/", "impl/dist/src/units/")

# A trial is chosen if the path of a changed file begins with one of these.
CONCERNS: dict[str, Sequence[str]] = {
    "package": (*MACHINES, "lab/trials/package", "impl/dist/", "impl/demo/src/main/", "pom.xml"),
    "manual": (*MACHINES, "lab/trials/newcomer", "docs/install.md", "docs/start.md",
               f"{TOOLS}cluster/"),
    "week": (*MACHINES, "lab/trials/week", f"{TOOLS}cluster/", f"{TOOLS}resource/",
             *(f"{ADMIN}{name}/" for name in ("nodes", "backup", "change", "edits")),
             *(f"docs/operate/{name}.md"
               for name in ("nodes", "two-nodes", "backup", "corosync", "maintenance"))),
    "takeover": (*MACHINES, "lab/trials/upgrades", f"{TOOLS}takeover/",
                 *(f"{ADMIN}{name}/" for name in ("takeover", "report", "checks", "metrics"))),
    "update": (*MACHINES, "lab/trials/upgrades", f"{TOOLS}cluster/", "schemas/ipc/",
               "impl/cluster/src/main/", "impl/admin/src/main/java/io/systole/admin/nodes/",
               PROTOCOLS),
    "routine": (*MACHINES, "lab/trials/routine", f"{TOOLS}node/", f"{DAEMONS}supervisor/",
                f"{DAEMONS}executor/", f"{PROTOCOLS}controller/"),
    "services": ("lab/trials/services/", "lab/trials/real-services", "impl/agents/src/main/",
                 "impl/scheduler/src/main/", f"{TOOLS}pacemaker/"),
    "remote": ("lab/trials/remote", "lab/stacks/", "impl/remote/src/main/", f"{DAEMONS}remote/",
               f"{DAEMONS}executor/"),
    "neighbours": (*MACHINES, "lab/trials/neighbour", "lab/agents/stand-ins/", f"{ADMIN}takeover/",
                   f"{DAEMONS}cib/Ch", "impl/node/src/main/"),
    "store": ("lab/trials/store/", "lab/trials/coordination", "impl/coordination/src/main/",
              "impl/client/src/main/", f"{DAEMONS}coordination/", f"{TOOLS}coordination/"),
    "lasting": ("lab/trials/lasting", "lab/stacks/", f"{PROTOCOLS}watchdog/",
                f"{PROTOCOLS}fencing/", f"{DAEMONS}fencer/", f"{DAEMONS}supervisor/"),
    "twin-cases": ("tests/acceptance/twin/", "lab/trials/twin/", "lab/agents/twin/"),
}


def trials_in(file: str) -> list[str]:
    """The names that the file's `--list` prints. This needs no pytest."""
    functions = re.findall(r"^def test_(\w+)", Path(file).read_text(), re.M)
    return [name.replace("_", "-") for name in functions]


def on_image(name: str, command: str, seconds: float, lock: str = "") -> Stage:
    return Stage(name, ["env", f"SYSTOLE_IMAGE={Path(IMAGE).absolute()}", *command.split()],
                 seconds, needs="image", lock=lock)


@dataclass(frozen=True)
class Catalogue:
    """Paths are relative to the checkout, which has to be the working folder."""

    seed: int
    whole: bool  # no stage takes a sample
    out: Path
    maven: Sequence[str] = ()
    turn: int = 0  # chooses the trial, the lasting fault and the front end

    def java(self, stage: str, *options: str) -> list[str]:
        return ["tests/runner/java", stage, str(self.out), f"-Dsystole.seed={self.seed}",
                *options, *self.maven]

    def sample(self, count: int) -> str:
        return "" if self.whole else f"--sample {count} --seed {self.seed}"

    def one_of(self, stage: Stage, choices: Sequence[str]) -> Stage:
        """The stage's command runs all choices unless it is given one."""
        if self.whole:
            return replace(stage, seconds=stage.seconds * len(choices))
        choice = choices[self.turn % len(choices)]
        return replace(stage, command=[*stage.command, choice],
                       sample=f"only {choice}, 1 of {len(choices)}")

    def everything(self) -> list[Stage]:
        return [*self.sources(), *self.comparisons(), *self.surroundings(), self.java_in_lab(),
                *self.in_every_lab_run(), *self.trials(), *self.on_request()]

    def java_tests(self, name: str, modules: str, seconds: float, whole: bool) -> Stage:
        if whole:
            return Stage(name, self.java(name, "-Dsystole.all=true"), 10 * seconds, needs="build")
        lab = name == "java-lab"
        left_out = [*turns.resting(self.seed), *([] if lab else ["lab"])]
        return Stage(name, self.java(name, f"-Dtest.excludedTags={','.join(left_out)}"), seconds,
                     needs="build", sample=turns.sample(self.seed, modules, lab))

    def sources(self) -> list[Stage]:
        return [Stage("build", self.java("build"), 240), Stage("lint", ["ci/lint"], 90),
                Stage("format", self.java("format"), 60), self.image(needs="build"),
                replace(self.java_tests("java", "impl/*", 360, self.whole), lock=UNIT_TESTS),
                self.java_tests("refinement", "refinement-tests", 360, self.whole)]

    def surroundings(self) -> list[Stage]:
        """The fast tests at another date, and for another user."""
        return [Stage("future", self.java("future"), 480, needs="build", lock=UNIT_TESTS),
                Stage("unprivileged", ["tests/runner/unprivileged", str(self.out), *self.maven],
                      1800, lock=UNIT_TESTS)]

    def image(self, needs: str = "") -> Stage:
        return Stage("image", ["tests/runner/image", IMAGE, *(["--built"] if needs else [])],
                     120, needs=needs)

    def packages(self) -> Stage:
        return on_image("packages", f"ci/package --out {self.out}/packages deb rpm", 60)

    def unlocked(self, stage: Stage) -> Stage:
        """Lets a stage run beside others of its kind."""
        if stage.lock == LAB:
            return replace(stage, command=["lab/nodes/own-lab", *stage.command], lock="")
        if stage.lock == DEBIAN:
            made = f"SYSTOLE_PACKAGES={self.out.absolute()}/packages"
            return replace(stage, command=["env", made, *stage.command], needs="packages", lock="")
        return stage

    def comparisons(self) -> list[Stage]:
        compare = "tests/pacemaker/compare"
        return [
            on_image("commands", f"{compare} commands", 120),
            on_image("file-cases", f"tests/acceptance/file_cases.py --bin {IMAGE}/bin", 60),
            on_image("agents", f"tests/agents/run {IMAGE}", 15),
            on_image("releases", "tests/releases/check", 40),
            on_image("plans", f"{compare} plans {self.sample(20)}", 600 if self.whole else 15),
            on_image("graphs", f"{compare} graphs {self.sample(200)}", 60 if self.whole else 15)]

    def java_in_lab(self) -> Stage:
        archives = f"SYSTOLE_ARCHIVE={Path(IMAGE).absolute()}/archive"
        stage = self.java_tests("java-lab", turns.ALL_MODULES, 180, self.whole)
        names = ",".join(name for name, _ in turns.classes(turns.ALL_MODULES, lab=True))
        return replace(stage, command=["env", archives, *stage.command, f"-Dtest={names}"],
                       needs="image", lock=LAB)

    def in_every_lab_run(self) -> list[Stage]:
        lists = sorted(file.stem for file in Path("lab/front-ends/commands").glob("*.txt"))
        cases = f"tests/acceptance/cluster_cases.py --image {IMAGE} {self.sample(8)}"
        return [on_image("faults", "ci/faults --seed 1 --count 10", 300, LAB),
                # They need no lab, but their time limits do not hold beside its nodes.
                on_image("cluster-cases", cases, 2500 if self.whole else 160, LAB),
                on_image("callers", "tests/pacemaker/compare callers", 20),
                # Fixed seeds, so that only a change of Systole can make a difference.
                on_image("twin", "ci/twin --seed 201 211 --tries 0", 360, DEBIAN),
                self.one_of(on_image("front-ends", "lab/front-ends/run", 150), lists)]

    def on_request(self) -> list[Stage]:
        """Only `all` and a call by name run these."""
        return [on_image("image-graphs", "tests/runner/image-graphs", 900, UNIT_TESTS),
                on_image("store-clients", "lab/trials/coordination 3 clients", 200, LAB),
                on_image("store-cases", f"tests/acceptance/store_cases.py --image {IMAGE}", 150,
                         LAB),
                on_image("store-fencing", "lab/trials/coordination 2 slow-fencing", 150, LAB),
                on_image("store-sick", "lab/trials/coordination 3 paused-leader hung-disk rejoin",
                         150, LAB),
                on_image("store-consent",
                         "lab/trials/coordination 2 paused-peer hung-disk replaced-node cold-start",
                         150, LAB),
                on_image("store-members", "lab/trials/store-members grow halves last-man", 500,
                         LAB),
                on_image("store-upgrade-2", "lab/trials/coordination 2 upgrade", 90, LAB),
                on_image("store-upgrade-3", "lab/trials/coordination 3 upgrade", 120, LAB),
                on_image("store-differential", "tests/acceptance/store-differential", 90, LAB),
                on_image("slow-upgrade", "lab/trials/slow-upgrade", 240, LAB),
                on_image("lost-nodes", "lab/trials/lost-nodes", 900, LAB),
                on_image("evidence", "lab/trials/evidence", 200, LAB),
                on_image("kubernetes", "lab/trials/kubernetes", 600, LAB),
                *(on_image(f"recipe-{name}", f"lab/trials/follow-recipes {name}", seconds, DEBIAN)
                  for name, seconds in (("haproxy", 360), ("postgresql", 600), ("galera", 600),
                                        ("virtual-machine", 600))),
                on_image("kernel-watchdog", "lab/trials/own-kernels watchdog", 420, DEBIAN),
                on_image("kernel-power", "lab/trials/own-kernels power", 2400, DEBIAN),
                on_image("kernel-hogs",
                         "lab/trials/own-kernels memory-hog memory-hog-with-swap cpu-hog", 600,
                         DEBIAN),
                on_image("replacement", "lab/trials/replacement", 600, DEBIAN),
                on_image("replacement-13", "env SYSTOLE_DEBIAN=13 lab/trials/replacement", 600,
                         DEBIAN),
                on_image("platforms", "lab/trials/platforms", 1200, DEBIAN),
                on_image("ansible", "lab/trials/ansible", 900, DEBIAN),
                on_image("crashes", "lab/trials/crashes", 1500, LAB),
                *(on_image(f"recipe-{name}", f"lab/trials/own-kernels --slow {name}", 1800, DEBIAN)
                  for name in ("nfs", "gfs2")),
                on_image("long-life", "lab/trials/long-life", 4200, LAB),
                *self.on_debian_13()]

    def on_debian_13(self) -> list[Stage]:
        """The comparisons and trials that need Pacemaker, with its version 3.0."""
        nodes, machine = "SYSTOLE_DEBIAN=13", "lab/nodes/on-debian 13"
        return [
            on_image("twin-13", f"{nodes} ci/twin --seed 6601 6603 --tries 0", 420, DEBIAN),
            on_image("takeover-13", f"{nodes} lab/trials/upgrades --kills yes takeover", 300,
                     DEBIAN),
            on_image("remote-13", f"{machine} lab/trials/remote-nodes", 300),
            on_image("callers-13", f"{machine} tests/pacemaker/compare callers", 40),
            on_image("front-ends-13", f"{machine} lab/front-ends/run --out target/front-ends-13",
                     750)]

    def trials(self) -> list[Stage]:
        lasting = trials_in("lab/trials/lasting/test_lasting.py")
        neighbours = trials_in("lab/trials/neighbourhood/test_neighbours.py")
        twin_cases = sorted(map(str, Path("tests/acceptance/twin").glob("*.twin")))
        services = on_image("services", "lab/trials/real-services --stacks systole", 360, LAB)
        routine = on_image("routine", "lab/trials/routine", 1200, DEBIAN)
        if not self.whole:
            services = replace(services, command=[*services.command, "--only", "unit redis"],
                               seconds=150, sample="only a unit and Redis")
            routine = replace(routine, command=[*routine.command, "--nodes", "2"],
                              seconds=600, sample="only on two nodes")
        return [
            on_image("package", "lab/trials/package", 180, DEBIAN),
            on_image("manual", "lab/trials/newcomer", 270, DEBIAN),
            on_image("week", "lab/trials/week", 520, DEBIAN),
            on_image("takeover", "lab/trials/upgrades --kills yes takeover", 300, DEBIAN),
            on_image("update", "lab/trials/upgrades --kills yes update", 300, DEBIAN),
            routine, services,
            on_image("remote", "lab/trials/remote-nodes", 240, LAB),
            self.one_of(on_image("neighbours", "lab/trials/neighbours", 300, DEBIAN),
                        neighbours),
            on_image("store", "lab/trials/coordination 3 answers commands patroni", 240, LAB),
            self.one_of(on_image("lasting", "lab/trials/lasting-faults", 150, LAB), lasting),
            on_image("twin-cases", f"ci/twin --cases {' '.join(twin_cases)}", 420, DEBIAN)]
