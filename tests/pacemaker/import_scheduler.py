#!/usr/bin/env python3
"""Copies the data of Pacemaker's scheduler tests: import_scheduler.py PACEMAKER_CHECKOUT FOLDER"""
import shutil
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any, NamedTuple

# The suite's groups have no names. These are ours, in the order of the suite.
GROUPS = """simple group colocation-basic orphan params target-role base-score dates one-or-more
rules order colocation resource-sets node-attributes probe recover-resource quorum recover-node
multiple-active migrate clone clone-min unfencing promotable history managed interleave notify
regressions system-health placement-strategy placement-strategy utilization utilization maintenance
not-installed stopped-monitor intervals ticket ticket ticket ticket ticket templates-and-tags bundle
guest-node remote-node discovery-and-shutdown-lock defaults stop-all ocf-degraded year-2038
""".split()
KINDS = ("xml", "exp", "summary", "scores", "dot", "stderr")


class Test(NamedTuple):
    name: str
    desc: str
    args: Sequence[str] | None = None


class Group(NamedTuple):
    tests: list[Test]


def read_groups(checkout: Path) -> list[Group]:
    """Evaluates the table of tests in the suite's program."""
    source = (checkout / "cts/cts-scheduler.in").read_text(encoding="utf-8")
    names: dict[str, Any] = {"SchedulerTest": Test, "SchedulerTestGroup": Group}
    exec(source[source.index("TESTS = ["):source.index("def is_executable")], names)
    return [*names["TESTS"], *names["TESTS_64BIT"]]


def main(checkout: Path, folder: Path) -> None:
    groups = read_groups(checkout)
    if len(groups) != len(GROUPS):
        sys.exit(f"the suite has {len(groups)} groups, this script names {len(GROUPS)}")
    rows = [("name", "group", "args", "description")]
    for label, group in zip(GROUPS, groups):
        for test in group.tests:
            rows.append((test.name, label, " ".join(test.args or []), test.desc))
            for kind in KINDS:
                source = checkout / "cts/scheduler" / kind / f"{test.name}.{kind}"
                if source.is_file():
                    (folder / kind).mkdir(parents=True, exist_ok=True)
                    shutil.copyfile(source, folder / kind / source.name)
    (folder / "manifest.tsv").write_text("".join("\t".join(row) + "\n" for row in rows), "utf-8")
    print(f"{folder}: {len(rows) - 1} cases")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(Path(sys.argv[1]), Path(sys.argv[2]))
