"""The steps that the trials of all recipes take, on any kind of machines."""
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any, TypeVar

from harness.cluster import Cluster
from harness.commands import TOP
from harness.machines import Machine, Rack
from harness.waiting import Failure, expect
from recipes.page import Page

FAILURES = TOP / "target/trials/recipes"

AnyRack = TypeVar("AnyRack", bound=Rack[Any])


class Steps(Cluster[AnyRack]):
    page: Page
    others: Sequence[Machine] = ()  # machines of the page that are no nodes

    def follow(self, *sections: str) -> None:
        self.page.follow(self.backend, *sections, others=self.others)

    @contextmanager
    def fencing(self, *victims: str) -> Iterator[None]:
        """Exactly these nodes lose their power once during the block."""
        nodes = [self.backend.node(name) for name in self.names]
        before = [node.power_cuts for node in nodes]

        def cut() -> list[str]:
            return [node.name for node, cuts in zip(nodes, before, strict=True)
                    for _ in range(node.power_cuts - cuts)]

        yield
        self.wait(lambda: len(cut()) >= len(victims), f"the fencing of {victims}")
        expect(cut(), list(victims), "the nodes that lost their power")

    def await_fencing(self, node: str) -> None:
        """Returns when a node that is still on has been switched off and has booted again."""
        machine = self.backend.node(node)
        cuts = machine.power_cuts
        self.wait(lambda: machine.power_cuts > cuts and machine.is_on(), f"the fencing of {node}")
        machine.await_boot()

    def check_healthy(self) -> None:
        self.await_members()
        self.settle()
        if "Failed Resource Actions" in (status := self.run("crm_mon -1")):
            raise Failure(f"an operation has failed\n{status}")

    def keep_failure(self, node: str) -> None:
        """Saves the CIB of this moment, as an example for those who work on the displays."""
        FAILURES.mkdir(parents=True, exist_ok=True)
        (FAILURES / f"{self.page.recipe}-failure.xml").write_text(self.must(node, "cibadmin", "-Q"))
