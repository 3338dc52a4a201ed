#!/usr/bin/env python3
"""Finds what is broken in the Markdown pages of the project: docs/check.py [FOLDER]

Links and anchors must lead somewhere, prose must fit into 110 columns, and a page below docs must
be linked from another page. The limits of the promises stand on one page, each in its class.
The status is 1 if something is wrong.
"""

import re
import subprocess
import sys
from pathlib import Path
from urllib.parse import unquote

COLUMNS = 110
LINK = re.compile(r"\]\(([^)\s]+)\)")
CODE = re.compile(r"^```.*?^```|^ {4,}.*?$|`[^`\n]+`", re.MULTILINE | re.DOTALL)
MANUAL = ("README", "ARCHITECTURE", "CONTRIBUTING", "docs/")
LIMITS = "docs/reference/limits.md"
CLASSES = ["Assumptions about the world", "Choices of the administrator",
           "Upgrades from an older release"]


def pages(top: Path) -> list[Path]:
    names = subprocess.run(
        ["git", "ls-files", "-co", "--exclude-standard", "*.md"],
        cwd=top,
        text=True,
        capture_output=True,
        check=True,
    )
    return [top / name for name in names.stdout.splitlines() if (top / name).is_file()]


def anchors(page: Path) -> set[str]:
    """The names that GitHub gives to headings."""
    found = set()
    for line in page.read_text(encoding="utf-8").splitlines():
        if line.startswith("#"):
            title = re.sub(r"[^\w\- ]", "", line.lstrip("#").strip().lower())
            found.add(title.replace(" ", "-"))
    return found


def unclassified_limits(name: str, text: str) -> list[str]:
    """A limit that fits into no class is a defect, and is mended instead."""
    if name != LIMITS:
        own = re.search(r"^#+ (Limits|Known .*)$", text, re.MULTILINE)
        about_product = name.startswith(("docs/operate/", "docs/reference/"))
        return [f"{name}: its limits belong into {LIMITS}"] if own and about_product else []
    sections = [part.splitlines() for part in re.split(r"^##+ ", text, flags=re.MULTILINE)[1:]]
    if [lines[0] for lines in sections] != CLASSES:
        return [f"{name}: the sections must be {CLASSES}"]
    rows = [line for lines in sections for line in lines if line.startswith(("|", "- "))]
    return [f"{name}: a case, its consequence and its cause are needed: {row}"
            for row in rows if not re.fullmatch(r"(\| [^|]+ ){3}\|", row)]


def faults(top: Path) -> list[str]:
    found = []
    linked = {top / "docs/README.md"}
    for page in pages(top):
        name = page.relative_to(top).as_posix()
        text = page.read_text(encoding="utf-8")
        found += unclassified_limits(name, text)
        for link in LINK.findall(CODE.sub("", text)):
            if "://" in link or link.startswith("mailto:"):
                continue
            path, _, anchor = unquote(link).partition("#")
            target = (page.parent / path).resolve() if path else page
            linked.add(target if target != page else top)
            if not target.exists():
                found.append(f"{name}: {link} leads nowhere")
            elif anchor and target.suffix == ".md" and anchor not in anchors(target):
                found.append(f"{name}: {link}: there is no such heading")
        if name.startswith(MANUAL):
            for number, line in enumerate(text.splitlines(), 1):
                if len(line) > COLUMNS and not line.startswith(("|", "    ")):
                    found.append(f"{name}:{number}: {len(line)} columns, allowed are {COLUMNS}")
    for page in pages(top):
        if top / "docs" in page.parents and page not in linked:
            found.append(f"{page.relative_to(top)}: no page links to it")
    return found


def main() -> int:
    top = Path(sys.argv[1] if len(sys.argv) > 1 else Path(__file__).parents[1]).resolve()
    found = faults(top)
    print("\n".join(found) or "all links lead somewhere")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
