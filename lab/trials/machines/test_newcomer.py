"""Follows the manual as a newcomer would: all of docs/install.md, and how docs/start.md begins.

machines/pages.py describes the form of the page. Its table has the nodes' names and addresses.
"""
import os
from pathlib import Path

import pytest

from harness.commands import TOP
from harness.debian import Machines
from harness.plugin import use
from harness.software import debian_archive
from machines.pages import SOURCES, Block, debian_packages, read_blocks, read_table, run_blocks


def first_command() -> Block:
    """How docs/start.md begins, in its short form, and without a build where there is an image."""
    text = (TOP / "docs/start.md").read_text(encoding="utf-8")
    command = text.split("```sh\n")[1].split("\n```")[0] + " --once"
    if image := os.environ.get("SYSTOLE_IMAGE"):
        command = command.replace("ci/demo", f"{image}/bin/systole demo")
    return Block("docs/start.md", SOURCES, f"# on {SOURCES}\n{command}", ())


def test_manual(request: pytest.FixtureRequest, disk: Path) -> None:
    page = TOP / "docs/install.md"
    blocks = read_blocks(page)
    for old in (TOP / "target").glob("systole_*.deb"):
        old.unlink()
    run_blocks([first_command(), *(b for b in blocks if b.place == SOURCES)], [])
    package = next((TOP / "target").glob("systole_*.deb"))
    archive = debian_archive(debian_packages(package, blocks), disk)
    machines = use(request, Machines(read_table(page), disk))
    machines.install(archive, [package])
    run_blocks([b for b in blocks if b.place != SOURCES], machines.nodes)
