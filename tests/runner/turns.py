"""Slow Java tests take turns. A run takes one of the tags turn-1 to turn-6, by its seed."""
from collections.abc import Iterator
from pathlib import Path

TAGS = tuple(f"turn-{number}" for number in range(1, 7))
ALL_MODULES = "impl/* refinement-tests"


def resting(seed: int) -> list[str]:
    """The tags whose tests are left out."""
    return [tag for tag in TAGS if tag != TAGS[seed % len(TAGS)]]


def classes(modules: str, lab: bool) -> Iterator[tuple[str, str]]:
    """The names and sources of the test classes that have the tag lab, or of the others."""
    folders = [module for pattern in modules.split() for module in Path().glob(pattern)]
    for file in sorted(file for each in folders for file in each.glob("src/test/**/*Test.java")):
        source = file.read_text()
        if ('@Tag("lab")' in source) == lab:
            yield file.stem, source


def sample(seed: int, modules: str, lab: bool) -> str:
    """Describes the tests that are left out in the modules that match some patterns."""
    tags = resting(seed)
    names = [name for name, source in classes(modules, lab)
             if any(f'@Tag("{tag}")' in source for tag in tags)]
    return f"the tests tagged {' or '.join(tags)} in {', '.join(names)}" if names else ""
