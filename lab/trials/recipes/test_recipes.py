"""Follows the recipes that need no kernel of their own, on clean Debian nodes.

A client works all the time, and each step prints its longest wait as OUTAGE. A trial fails if a
command of the page does not work, an acknowledged write is lost, a service runs twice, or a node is
fenced without a reason. The CIB during a failure is saved in target/trials/recipes.
"""
import tempfile
from pathlib import Path

import pytest

from harness.debian import Machines
from harness.machines import table
from harness.plugin import use
from recipes import galera, haproxy, patroni, postgresql, virtual_machine
from recipes.page import Page
from recipes.site import RecipeSite

# The number of nodes, and the steps.
TRIALS = {"haproxy": (3, haproxy.run), "postgresql": (2, postgresql.run), "galera": (3, galera.run),
          "patroni": (2, patroni.run), "virtual-machine": (2, virtual_machine.run)}


def test_recipe(request: pytest.FixtureRequest, disk: Path, name: str) -> None:
    size, run = TRIALS[name]
    work = Path(use(request, tempfile.TemporaryDirectory(dir=disk)))
    site = RecipeSite(use(request, Machines(table(size), work)), Page(name))
    run(site)
    site.page.check_all_followed()
