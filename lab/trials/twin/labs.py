"""The two labs, and the cache of Pacemaker's plays."""
import gzip
import hashlib
import json
import os
import threading
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict
from pathlib import Path
from typing import NamedTuple

from harness.commands import TOP, call, say
from harness.software import CACHE
from twin.alignment import aligned, next_alignment
from twin.comparison import Comparison, compare
from twin.observation import observe
from twin.player import play
from twin.promises import broken_promises, while_right
from twin.record import Outcome
from twin.scenario import Scenario
from twin.systems import AGENTS, install_systole

LOGS = TOP / "target/twin"
MOST_ALIGNMENTS = 3
RECORDING = 2  # raise it when the player or the systems change what a play records


class Verdict(NamedTuple):
    scenario: Scenario  # as it was played
    comparison: Comparison
    ours: list[Outcome]


class Labs:
    def __init__(self, pacemaker: Path, package: Path | None, most_plays: int) -> None:
        """Pacemaker plays a scenario up to `most_plays` times, since it may choose differently."""
        self.pacemaker, self.package, self.most_plays = pacemaker, package, most_plays
        self.installed: Path | None = None
        self.lock = threading.Lock()
        self.release = self.installed_versions("pacemaker").split()[1]
        self.version = ".".join(self.release.split(".")[:2])

    def installed_versions(self, *packages: str) -> str:
        return call("dpkg-query", f"--admindir={self.pacemaker}/var/lib/dpkg", "--show", *packages)

    def systole(self) -> Path:
        with self.lock:
            self.installed = self.installed or install_systole(self.pacemaker, self.package)
            return self.installed

    def judge_to_the_end(self, scenario: Scenario, name: str) -> Verdict:
        """Where a listed difference parts the clusters, both play again with an alignment."""
        verdict = self.judge(scenario, name)
        for _ in range(MOST_ALIGNMENTS):
            step = next_alignment(verdict.scenario, verdict.comparison)
            if step is None:
                break
            say(f"seed {name}: playing again, with an alignment after step {step}")
            verdict = self.judge(aligned(verdict.scenario, step), name)
        return verdict

    def judge(self, scenario: Scenario, name: str) -> Verdict:
        with ThreadPoolExecutor() as pool:
            playing = pool.submit(self.play_ours, scenario, name)
            plays = self.record(scenario, name, 1)
            ours = playing.result()
        while True:
            found = compare(scenario, observe(scenario, ours),
                            [while_right(scenario, each) for each in plays], self.version)
            if not found.unlisted or len(plays) >= self.most_plays:
                wrong = [*broken_promises(scenario, ours), *found.unlisted]
                return Verdict(scenario, found._replace(unlisted=wrong), ours)
            plays = self.record(scenario, name, len(plays) + 1)

    def record(self, scenario: Scenario, name: str, least: int) -> list[list[Outcome]]:
        """All of Pacemaker's plays. It plays until there are at least so many."""
        folder = self.cache_folder(scenario)
        plays = [load(file) for file in sorted(folder.glob("*.json.gz"))]
        while len(plays) < least:
            plays.append(play(scenario, self.pacemaker, LOGS / name / "pacemaker"))
            save(plays[-1], folder / f"{len(plays)}.json.gz")
        return plays

    def play_ours(self, scenario: Scenario, name: str) -> list[Outcome]:
        """A record that is still among the logs stands in for the play."""
        file = LOGS / name / f"systole-{self.cache_folder(scenario).name}.json.gz"
        if not file.exists():
            save(play(scenario, self.systole(), LOGS / name / "systole"), file)
        return load(file)

    def cache_folder(self, scenario: Scenario) -> Path:
        versions = self.installed_versions("pacemaker", "corosync", "pcs", "crmsh")
        inputs = [RECORDING, versions, scenario.nodes, scenario.hosts, scenario.quorum_device,
                  [step.acts for step in scenario.steps()],
                  [file.read_text(encoding="utf-8") for file in sorted(AGENTS.iterdir())]]
        digest = hashlib.sha256(json.dumps(inputs).encode()).hexdigest()
        return CACHE / f"twin/{scenario.seed}-{digest[:12]}"


def save(outcomes: Sequence[Outcome], file: Path) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    fresh = file.with_suffix(f".{os.getpid()}")
    fresh.write_bytes(gzip.compress(json.dumps([asdict(each) for each in outcomes]).encode()))
    fresh.replace(file)


def load(file: Path) -> list[Outcome]:
    return [Outcome.read(each) for each in json.loads(gzip.decompress(file.read_bytes()))]
