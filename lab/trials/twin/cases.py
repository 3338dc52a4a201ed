"""Acceptance cases: a short scenario, and Pacemaker's values after its last step."""
import json
from dataclasses import asdict
from pathlib import Path

from twin.comparison import ABSENT, Difference
from twin.labs import Labs
from twin.observation import observe
from twin.promises import broken_promises
from twin.scenario import Scenario


def write_case(scenario: Scenario, found: Difference, file: Path) -> None:
    expected = {} if found.name.startswith("promise") else {found.name: found.theirs}
    cluster = asdict(scenario)
    items = ",\n  ".join(map(json.dumps, cluster.pop("items")))
    file.write_text(
        f'{{"right": {json.dumps(f"After {found.kind}, {found.name} is: {found.theirs}")},\n'
        f' "expect": {json.dumps(expected)},\n "cluster": {json.dumps(cluster)},\n'
        f' "items": [\n  {items}]}}\n', encoding="utf-8")


def read_case(file: Path) -> tuple[Scenario, dict[str, str]]:
    case = json.loads(file.read_text(encoding="utf-8"))
    return Scenario.read({**case["cluster"], "items": case["items"]}), case["expect"]


def check_case(labs: Labs, file: Path) -> list[Difference]:
    scenario, expected = read_case(file)
    outcomes = labs.play_ours(scenario, file.stem)
    number, last = len(outcomes) - 1, observe(scenario, outcomes)[-1]
    return broken_promises(scenario, outcomes) + [
        Difference(number, scenario.steps()[number].kind, name, last.get(name, ABSENT), value)
        for name, value in expected.items() if last.get(name, ABSENT) != value]
