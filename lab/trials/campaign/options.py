"""The options of a campaign."""
import argparse
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Options:
    count: int = 100
    seed: int = 1
    only: int | None = None
    first: int = 1
    nodes: int = 3
    links: int = 1
    kinds: list[str] = field(default_factory=list)
    pairs: float = 1 / 3
    lasting: float = 1 / 3
    watchdog: bool = False
    token: int = 1000
    bound: float = 90
    mode: str = "node"
    clock: bool = False
    traced: bool = True
    out: str = "target/faults"
    lane: tuple[int, int] = (1, 1)
    share: str | None = None
    sum: list[str] = field(default_factory=list)

    def numbers(self) -> list[int]:
        """The numbers of the faults to inject."""
        if self.only is not None:
            return [self.only]
        turn, lanes = self.lane
        return [n for n in range(turn, self.count + 1, lanes) if n >= self.first]

    def command(self) -> str:
        """The command that injects the same faults, without their numbers."""
        words = [f"ci/faults --seed {self.seed} --mode {self.mode} --nodes {self.nodes}",
                 f"--links {self.links} --token {self.token}"]
        words += [f"--kinds {','.join(self.kinds)}"] if self.kinds else []
        words += [f"--pairs {self.pairs}"] if self.pairs != Options.pairs else []
        words += [f"--lasting {self.lasting}"] if self.lasting != Options.lasting else []
        words += ["--watchdog"] if self.watchdog else []
        words += ["--clock"] if self.clock else []
        words += [] if self.traced else ["--no-traced"]
        return " ".join(words)


def lane(text: str) -> tuple[int, int]:
    """K/N: the K-th of N clusters that share the faults."""
    turn, lanes = map(int, text.split("/"))
    if not 1 <= turn <= lanes:
        raise ValueError(f"{text} is not one of the lanes 1/{lanes} to {lanes}/{lanes}")
    return turn, lanes


def share(text: str) -> float:
    """A number from 0 to 1."""
    number = float(text)
    if not 0 <= number <= 1:
        raise ValueError(f"{text} is not between 0 and 1")
    return number


def parse(arguments: list[str]) -> Options:
    parser = argparse.ArgumentParser(prog="ci/faults", argument_default=argparse.SUPPRESS)
    add = parser.add_argument
    add("--count", type=int, help="number of faults (100)")
    add("--seed", type=int, help="the same seed gives the same faults (1)")
    add("--only", type=int, help="inject only the fault with this number")
    add("--first", type=int, help="leave out the faults before this number")
    add("--nodes", type=int, help="number of nodes (3)")
    add("--links", type=int, choices=[1, 2], help="network links per node (1)")
    add("--kinds", type=lambda text: text.split(","), help="only these kinds: power,cut,...")
    add("--pairs", type=share, help="share of the faults that a second one joins, 0 to 1 (1/3)")
    add("--lasting", type=share, help="share of the faults that stay, 0 to 1 (1/3)")
    add("--watchdog", action="store_true", help="watchdogs fence the nodes, not devices")
    add("--token", type=int, help="Corosync's token timeout in milliseconds (1000)")
    add("--bound", type=float, help="seconds within which the cluster has to recover (90)")
    add("--mode", choices=["node", "supervisor", "compact"], help="the argument of systoled")
    add("--clock", action="store_true", help="the wall clock of the daemons can be set")
    add("--traced", action=argparse.BooleanOptionalAction,
        help="daemons write traces, which are checked against the specifications (yes)")
    add("--out", help="folder for the evidence of a failure (target/faults)")
    add("--lane", type=lane, metavar="K/N", help="every Nth fault, starting with the Kth")
    add("--share", metavar="FILE", help="write the results to a file for --sum")
    add("--sum", nargs="+", metavar="FILE", help="inject nothing, add up the results of lanes")
    return Options(**vars(parser.parse_args(arguments)))
