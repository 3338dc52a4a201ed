"""Tests of the check of a campaign's traces. A script stands in for `systole`."""
import contextlib
import io
import tempfile
import unittest
from pathlib import Path
from unittest.mock import patch

from campaign.options import parse
from campaign.plan import is_traced
from harness import traces
from harness.traces import Traces, longest_within
from harness.waiting import Failure

SYSTOLE = """#!/bin/sh
case $2 in
record) cat "$5"/* >"$4" ;;
validate) cat "$4" >>"$0.seen" && ! grep forged "$4" ;;
esac
"""


class OptionsTest(unittest.TestCase):
    def test_a_campaign_is_traced_by_default(self) -> None:
        self.assertTrue(is_traced(parse([])))
        self.assertTrue(is_traced(parse(["--traced", "--kinds", "full_disk"])))
        self.assertFalse(is_traced(parse(["--no-traced"])))

    def test_a_limit_on_all_files_would_end_a_daemon_that_traces(self) -> None:
        self.assertFalse(is_traced(parse(["--kinds", "cut,kill_executor_on_full_disk"])))


class TracesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.stack = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.enterContext(patch.multiple(traces, PART_BYTES=20, MAX_BYTES=40))
        program = self.stack / "systole/bin/systole"
        program.parent.mkdir(parents=True)
        program.write_text(SYSTOLE)
        program.chmod(0o755)
        self.seen = program.with_suffix(".seen")
        self.traces = Traces(self.stack, self.stack)
        self.traces.folder.mkdir()

    def write(self, name: str, text: str) -> None:
        (self.traces.folder / f"{name}.ndjson").write_text(text)

    def test_the_nodes_learn_the_folder(self) -> None:
        (self.stack / "stack.env").write_text("A=1\n")
        self.traces.switch_on()
        self.assertEqual(f"A=1\nSYSTOLE_TRACE={self.stack}/trace\n",
                         (self.stack / "stack.env").read_text())

    def test_a_short_campaign_is_checked_at_its_end_without_unfinished_lines(self) -> None:
        self.write("Controller-n1-1", "head\nstep\nst")
        self.traces.after_fault()
        self.assertFalse(self.seen.exists())
        self.traces.finish()
        self.assertEqual("head\nstep\n", self.seen.read_text())

    def test_a_refused_trace_fails_the_campaign_and_stays(self) -> None:
        self.write("Controller-n1-1", "head\nforged\n")
        self.assertRaisesRegex(Failure, "traces: forged", self.traces.finish)
        self.assertTrue(self.traces.merged.exists())

    def test_a_campaign_without_traces_fails(self) -> None:
        self.write("Controller-n1-1", "head\n")
        self.assertRaisesRegex(Failure, "no controller", self.traces.finish)

    def test_a_long_campaign_is_checked_in_parts_that_free_their_room(self) -> None:
        with open(self.traces.folder / "Controller-n1-1.ndjson", "w", buffering=1) as daemon:
            daemon.write("old\n" * 100)
            self.traces.after_fault()
            daemon.write("late\n")
            self.write("Controller-n1-2", "new\nnew\n")
            self.traces.after_fault()
        self.assertEqual([0], [file.stat().st_size for file in self.traces.retired.iterdir()])
        self.traces.finish()
        self.assertEqual("old\n" * 10 + "new\n" * 2, self.seen.read_text())

    def test_the_last_part_may_be_empty(self) -> None:
        self.write("Controller-n1-1", "step\n" * 5)
        self.traces.after_fault()
        self.traces.finish()
        self.assertEqual(1, self.traces.parts)

    def test_only_the_longest_files_are_cut(self) -> None:
        self.assertEqual(30, longest_within([10, 30, 20], 60))
        self.assertEqual(25, longest_within([10, 90, 80], 60))
        self.assertEqual(0, longest_within([], 60))


if __name__ == "__main__":
    unittest.main()
