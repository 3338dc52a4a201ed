"""Tests of the scripts that make the page of `ci/bench cluster` and the README's table."""
import contextlib
import io
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from datetime import datetime
from pathlib import Path
from unittest import mock

import brief_commands
import cluster_page
import large_cluster_page
import profile_failover
import readme_figures
from harness import corosync_log, figures, idle

STEPS = [
    ("controller", "00.100", "view 7: [node1, node3]"),
    ("controller", "00.110", "opens epoch 8"),
    ("controller", "00.150", "has node2 fenced"),
    ("fencer", "00.160", "reboot of node2 is asked for by controller"),
    ("fencer", "00.170", "device st does reboot of node2 now"),
    ("controller", "00.400", "fencing of node2 succeeded"),
    ("executor", "00.500", "w1_start_0: rc 0"),
]


class BenchTest(unittest.TestCase):
    def test_the_phases_of_a_failover_become_a_table(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            stack = Path(folder, "systole")
            logs = stack / "logs"
            (logs / "node1").mkdir(parents=True)
            for role in ("controller", "fencer", "executor"):
                (logs / "node1" / f"{role}.log").write_text("".join(
                    f"2026-01-02T03:04:{at}Z INFO {role}@node1: {text}\n"
                    for who, at, text in STEPS if who == role))
            (logs / "node1" / "corosync.log").write_text(
                "Jan 02 03:04:00.050 [TOTEM ] A new membership (1.2a) formed. Members left: 2\n")
            fenced = 1767323040.3  # 2026-01-02 03:04:00.300 UTC
            (logs / "power.log").write_text(f"{fenced - 0.1}\treboot\tnode2\t100\tOK\n")
            out = subprocess.run([sys.executable, profile_failover.__file__, str(logs)], check=True,
                                 env={**os.environ, "TZ": "UTC"},
                                 stdout=subprocess.PIPE, text=True).stdout
            self.assertEqual("all\t1\t450\t450\t450", out.splitlines()[-1])
            (stack / "profile.tsv").write_text(out)
            (stack / "summary.tsv").write_text("failover\tstarted_s\t5\t2.5\t2.0\t3.0\n")
            page = io.StringIO()
            arguments = ["page", folder, "systole", "compact"]
            with mock.patch.object(sys, "argv", arguments), contextlib.redirect_stdout(page):
                cluster_page.main()
        self.assertIn("| **2.50** (2.00 to 3.00) | not measured |", page.getvalue())
        self.assertIn("| all | **450** (450 to 450) |", page.getvalue())

    def test_a_time_without_a_year_gets_the_nearest(self) -> None:
        for stamp, near, wanted in (
                ("Dec 31 23:59:59.500", "2027-01-01 00:00:01", "2026-12-31 23:59:59.500"),
                ("Jan 01 00:00:01.000", "2026-12-31 23:59:59", "2027-01-01 00:00:01"),
                ("Feb 29 12:00:00.000", "2028-03-01 00:00:00", "2028-02-29 12:00:00")):
            self.assertEqual(datetime.fromisoformat(wanted).timestamp(),
                             corosync_log.moment(stamp, datetime.fromisoformat(near).timestamp()))

    def test_the_readme_has_to_follow_the_measurements(self) -> None:
        top = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        shutil.copytree(readme_figures.TOP / "docs/measurements", top / "docs/measurements")
        (top / "README.md").write_text("before\n| what | Systole | other |\n| old |\nafter\n")
        page = top / "docs/measurements/failover.md"
        figures.publish("| crashed service | Pacemaker | Systole |\n"
                        "| nginx as a unit | - | **0.5** |\n", page)
        self.assertEqual(1, readme_figures.main(top, write=False))
        readme_figures.main(top, write=True)
        self.assertEqual(0, readme_figures.main(top, write=False))
        self.assertRegex((top / "README.md").read_text(),
                         r"(?s)^before\n.*-service\) \| 0.5 s \| not measured \|.*\nafter\n$")
        page.write_text(page.read_text().replace("**0.5**", "**0.6**"))
        self.assertEqual(1, readme_figures.main(top, write=False))
        figures.publish("| crashed service | systole |\n| nginx as a unit | 0.5 |\n", page)
        with self.assertRaisesRegex(SystemExit, "no column 'pacemaker'"):
            readme_figures.main(top, write=False)

    def test_the_samples_of_a_large_cluster_become_medians(self) -> None:
        samples = [f'{{"stack": "bare", "resources": 6000, "load": {load}, "lost": 1}}'
                   for load in (9, 2, 3)]
        self.assertEqual(
            [["bare", "6,000", "**3.0** (2.0 to 9.0)", "**1.00** (1.00 to 1.00)", "", "", ""]],
            large_cluster_page.rows(samples))

    def test_only_a_table_with_the_same_subject_is_replaced(self) -> None:
        page = Path(self.enterContext(tempfile.TemporaryDirectory()), "page.md")
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        for place in (page, page.parent):
            page.write_text("| first |\n\ntext\n| a | old |\n| 1 |\n")
            figures.publish(figures.table(["a", "b"], [["\\1", ""]]), place)
            self.assertEqual("| first |\n\ntext\n| a | b |\n| --- | --- |\n| \\1 | |\n",
                             page.read_text())
            with self.assertRaisesRegex(SystemExit, "no table"):
                figures.publish("| other |\n", place)

    def test_no_two_tables_of_the_pages_have_one_subject(self) -> None:
        subjects = [figures.subject(table)
                    for page in (readme_figures.TOP / "docs/measurements").glob("*.md")
                    for table in figures.TABLE.findall(page.read_text(encoding="utf-8"))]
        self.assertEqual(sorted(set(subjects)), sorted(subjects))

    def test_the_times_of_commands_become_percentiles(self) -> None:
        lines = "".join(f"a {int(millis == 7)} 1 {1 + millis / 1e3}\n" for millis in range(1, 201))
        self.assertEqual({"failed": 1, "a_median_ms": 100.5, "a_p99_ms": 198},
                         {key: round(value, 3)
                          for key, value in brief_commands.figures(lines).items()})


class IdleTest(unittest.TestCase):
    def test_waiting_is_no_work_and_stolen_time_is(self) -> None:
        tick = os.sysconf("SC_CLK_TCK")
        stat = f"cpu {tick} {tick} {tick} {50 * tick} {9 * tick} 0 0 {2 * tick} 0 0\ncpu0 1 2 3"
        self.assertEqual(5, idle.busy_seconds(stat))

    def test_a_machine_may_come_to_rest(self) -> None:
        samples = iter([1.5, 0.4, 0.05, 2])
        idle.require(samples.__next__)
        self.assertEqual([2], list(samples))

    def test_lasting_work_is_refused(self) -> None:
        with self.assertRaisesRegex(SystemExit, "not idle: other work uses 0.30 processors"):
            idle.require(lambda: 0.3)


if __name__ == "__main__":
    unittest.main()
