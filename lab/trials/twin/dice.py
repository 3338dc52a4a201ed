"""The choices from which a step is made."""
from collections.abc import Callable
from random import Random

from twin.scenario import Act, Impact, Scenario, Step, Verb


class Dice:
    """Draws one step, and notes the facts that its choices rely on."""

    def __init__(self, random: Random, scenario: Scenario) -> None:
        self.random, self.scenario = random, scenario
        self.facts = scenario.facts()
        self.needs: list[str] = []

    def one_of(self, *choices: str) -> str:
        return self.random.choice(choices)

    def pick(self, kind: str, but: str = "") -> str:
        """A name with the fact `kind:NAME`. If there is none, the step does not fit."""
        names = sorted({fact.split(":")[1] for fact in self.facts if fact.startswith(f"{kind}:")}
                       - {but})
        name = self.random.choice(names or ["nothing"])
        self.needs.append(f"{kind}:{name}")
        return name

    def node(self) -> str:
        node = self.random.choice(self.scenario.nodes)
        self.needs.append(f"!removed:{node}")
        return node

    def spelled(self, node: str) -> str:
        """A node's name as somebody types it."""
        return self.one_of(node, node, node.swapcase())

    def no(self, kind: str) -> str:
        """The words that deny a fact for each node."""
        return " ".join(f"!{kind}:{node}" for node in self.scenario.nodes)

    def command(self, *ways: str) -> Act:
        """One of several ways to do the same, on any member."""
        return Act(Verb.RUN, self.pick("up"), self.one_of(*ways))

    def step(self, *acts: Act, needs: str = "", gives: str = "",
             impact: Impact = Impact.ROUTINE) -> Step:
        return Step(list(acts), " ".join([*self.needs, *needs.split()]), gives, impact)


# Kinds of steps with their weights. One that undoes another is heavy, since it seldom fits.
Kinds = dict[Callable[[Dice], Step], float]
