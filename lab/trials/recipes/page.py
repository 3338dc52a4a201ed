"""Runs the page of a recipe, section by section, on the nodes of any back end.

machines/pages.py describes the form of the blocks. Where the page asks the reader to break
something in prose, the trial does that between two sections.
"""
import re
from collections.abc import Sequence
from dataclasses import dataclass

from harness.backend import Backend
from harness.commands import TOP, output_of
from harness.waiting import Failure
from machines.pages import Place, read_blocks, run_blocks


@dataclass(frozen=True)
class OnBackend:
    backend: Backend
    name: str

    def run(self, command: str) -> str:
        result = self.backend.exec(self.name, self.backend.shell, "-ec", command,
                                   timeout=self.backend.command_seconds)
        return output_of(result, self.name)


class Page:
    def __init__(self, recipe: str) -> None:
        self.recipe = recipe
        self.blocks = read_blocks(TOP / f"docs/recipes/{recipe}.md")
        self.followed: set[str] = set()

    def installations(self) -> list[str]:
        """The commands that need Debian's archive. They run before the nodes lose their way out."""
        return [line for block in self.blocks
                for line in re.findall(r"(?m)^apt-get install .*", block.command)]

    def follow(self, backend: Backend, *sections: str, others: Sequence[Place] = ()) -> None:
        """A section is named by its heading without the number. `others` are not nodes."""
        nodes: list[Place] = [OnBackend(backend, name) for name in backend.names]
        for section in sections:
            blocks = [block for block in self.blocks if title(block.section) == section]
            if not blocks:
                raise Failure(f"{self.recipe}.md has no commands in a section '{section}'")
            for block in blocks:
                run_blocks([block], nodes if block.place == "every node" else [*nodes, *others])
            self.followed.add(section)

    def check_all_followed(self) -> None:
        if left := {title(block.section) for block in self.blocks} - self.followed:
            raise Failure(f"the trial has not run these sections of {self.recipe}.md: {left}")


def title(heading: str) -> str:
    return re.sub(r"^\d+\. ", "", heading)
