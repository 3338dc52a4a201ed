"""Tests of the scripts that make the page of tests/bench/cluster."""
import contextlib
import io
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import profile_failover
import cluster_page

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
                                 env={"TZ": "UTC"}, stdout=subprocess.PIPE, text=True).stdout
            self.assertEqual("all\t1\t450\t450\t450", out.splitlines()[-1])
            (stack / "profile.tsv").write_text(out)
            (stack / "summary.tsv").write_text("failover\tstarted_s\t5\t2.5\t2.0\t3.0\n")
            page = io.StringIO()
            with mock.patch.object(sys, "argv", ["page", folder, "5", "systole", "compact"]), \
                    contextlib.redirect_stdout(page):
                cluster_page.main()
        self.assertIn("| **2.50** (2.00 to 3.00) | not measured |", page.getvalue())
        self.assertIn("| all | **450** (450 to 450) |", page.getvalue())


if __name__ == "__main__":
    unittest.main()
