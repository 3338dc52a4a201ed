"""The two labs, and the cache of Pacemaker's plays."""
import gzip
import hashlib
import json
import os
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass
from pathlib import Path

from machines.nodes import TOP, call
from machines.software import CACHE
from twin.comparison import Comparison, compare
from twin.observation import observe
from twin.player import play
from twin.promises import broken_promises, while_right
from twin.record import Outcome
from twin.scenario import Scenario
from twin.systems import AGENTS

LOGS = TOP / "target/twin"
RECORDING = 1  # raise it when the player or the systems change what a play records


@dataclass(frozen=True)
class Labs:
    pacemaker: Path
    systole: Path
    most_plays: int  # of Pacemaker, which may choose differently each time

    def judge(self, scenario: Scenario, name: str) -> Comparison:
        folder = self.cache_folder(scenario)
        plays = [load(file) for file in sorted(folder.glob("*.json.gz"))]

        def ask_pacemaker() -> None:
            plays.append(play(scenario, self.pacemaker, LOGS / name / "pacemaker"))
            save(plays[-1], folder / f"{len(plays)}.json.gz")

        with ThreadPoolExecutor() as pool:
            playing = pool.submit(self.play_ours, scenario, name)
            if not plays:
                ask_pacemaker()
            ours = playing.result()
        while True:
            theirs = [observe(scenario, while_right(scenario, each)) for each in plays]
            unlisted, steps = compare(scenario, observe(scenario, ours), theirs)
            if not unlisted or len(plays) >= self.most_plays:
                return Comparison([*broken_promises(scenario, ours), *unlisted], steps)
            ask_pacemaker()

    def play_ours(self, scenario: Scenario, name: str) -> list[Outcome]:
        outcomes = play(scenario, self.systole, LOGS / name / "systole")
        save(outcomes, LOGS / name / "systole.json.gz")
        return outcomes

    def cache_folder(self, scenario: Scenario) -> Path:
        versions = call("dpkg-query", f"--admindir={self.pacemaker}/var/lib/dpkg", "--show",
                        "pacemaker", "corosync", "pcs", "crmsh")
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
