#!/usr/bin/env python3
"""Lays out the manual for a package: ci/manual.py FOLDER

The folder receives the pages of docs and the changelog. Each other file that a link leads to is put
below FOLDER/sources, and the link is adapted. A link to a folder without a page becomes plain text.
"""

import os
import re
import shutil
import sys
from pathlib import Path

TOP = Path(__file__).resolve().parents[1]
LINK = re.compile(r"\[((?:[^\[\]]|\[[^\]]*\])*)\]\(([^)\s#:]+)(#[^)\s]*)?\)")


def place(top: Path, file: Path) -> Path:
    """The path of a file of the project within the manual."""
    name = file.relative_to(top)
    if name.parts[0] == "docs":
        return name.relative_to("docs")
    return name if name == Path("CHANGELOG.md") else "sources" / name


def adapted(top: Path, page: Path, linked: list[Path]) -> str:
    """The text of a page with its links for the manual. Their targets are added to the list."""
    def adapt(link: re.Match[str]) -> str:
        target = (page.parent / link[2]).resolve()
        if not target.exists() or top not in (target, *target.parents):
            return link[0]  # an example in a block of code; docs/check.py finds broken links
        if target.is_dir():
            target /= "README.md"
            if not target.exists():
                return link[1]
        linked.append(target)
        path = os.path.relpath(place(top, target), place(top, page).parent)
        return f"[{link[1]}]({path}{link[3] or ''})"

    return LINK.sub(adapt, page.read_text(encoding="utf-8"))


def lay_out(top: Path, folder: Path) -> None:
    waiting = [top / "CHANGELOG.md", *(top / "docs").rglob("*.md")]
    done: set[Path] = set()
    while waiting:
        file = waiting.pop()
        if file in done:
            continue
        done.add(file)
        copy = folder / place(top, file)
        copy.parent.mkdir(parents=True, exist_ok=True)
        if file.suffix == ".md":
            copy.write_text(adapted(top, file, waiting), encoding="utf-8")
        else:
            shutil.copyfile(file, copy)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    lay_out(TOP, Path(sys.argv[1]))
