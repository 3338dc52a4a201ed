"""What a campaign, or one lane of it, has found."""
import collections
import json
from dataclasses import dataclass, field


@dataclass
class Results:
    seed: int
    kinds: collections.Counter[str] = field(default_factory=collections.Counter)
    longest: tuple[float, int, str] = (0, 0, "none")  # seconds to recover, number, kind
    pairs: int = 0  # how many faults began while another one lasted
    asked: int = 0
    acknowledged: int = 0
    overtaken: int = 0  # actions whose node lost its power before their effect was seen
    served: dict[str, list[float]] = field(default_factory=dict)  # seconds, by lasting fault

    def add(self, seconds: float, number: int, kind: str) -> None:
        self.longest = max(self.longest, (seconds, number, kind))

    def write(self, path: str) -> None:
        with open(path, "w") as file:
            json.dump(vars(self), file)


def read(path: str) -> Results:
    with open(path) as file:
        values = json.load(file)
    seconds, number, kind = values["longest"]
    return Results(values["seed"], collections.Counter(values["kinds"]), (seconds, number, kind),
                   values["pairs"], values["asked"], values["acknowledged"], values["overtaken"],
                   values["served"])


def report(lanes: list[Results]) -> str:
    kinds = sum((lane.kinds for lane in lanes), collections.Counter[str]())
    seconds, number, kind = max(lane.longest for lane in lanes)
    pairs = sum(lane.pairs for lane in lanes)
    asked = sum(lane.asked for lane in lanes)
    acknowledged = sum(lane.acknowledged for lane in lanes)
    counts = ", ".join(f"{kind} {count}" for kind, count in sorted(kinds.items()))
    served = "".join(
        f"\nbeside {name}: served again after at most"
        f" {max(max(lane.served.get(name) or [0]) for lane in lanes):.1f} s"
        for name in sorted({name for lane in lanes for name in lane.served}))
    overtaken = sum(lane.overtaken for lane in lanes)
    return (f"{kinds.total()} faults, {pairs} pairs, seed {lanes[0].seed}: {counts}\n"
            f"longest time to recover: {seconds:.1f} s (fault {number}, {kind})\n"
            f"changes: {asked} sent, {acknowledged} acknowledged\n"
            f"actions that a loss of power has overtaken: {overtaken}{served}")
