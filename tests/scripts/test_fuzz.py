"""Tests of the rounds and findings of ci/fuzz, and of the file of seeds."""
import contextlib
import tempfile
import unittest
from pathlib import Path

from runner import fuzz, seeds

TOP = Path(__file__).resolve().parents[2]
REPORT = """<testsuite>
  <testcase classname="io.systole.ATest" name="passes"/>
  <testcase classname="io.systole.ATest" name="shrinks"><failure>java.lang.AssertionError: broken
seed 4; again: ci/test-one ATest#shrinks -Dsystole.case=4:0-2
    at io.systole.ATest.shrinks(ATest.java:9)</failure></testcase>
  <testcase classname="io.systole.BTest" name="draws(long)[3]"><error/></testcase>
</testsuite>"""


class FuzzTest(unittest.TestCase):
    def setUp(self) -> None:
        self.enterContext(contextlib.chdir(TOP))

    def test_the_targets_take_turns_with_new_seeds_until_the_time_ends(self) -> None:
        answers = iter([True, True, False])
        self.assertEqual([("a", 7), ("b", 1_000_007), ("a", 2_000_007)],
                         list(fuzz.rounds(["a", "b"], 7, lambda: next(answers))))

    def test_a_finding_has_its_shrunk_line_or_that_of_its_seed(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "TEST-a.xml").write_text(REPORT)
        self.assertEqual(["ATest#shrinks -Dsystole.case=4:0-2", "BTest#draws -Dsystole.seed=9"],
                         list(fuzz.findings(folder, 9)))

    def test_a_line_runs_in_the_module_of_its_test(self) -> None:
        self.assertEqual(
            ["tests/runner/java", "out", "^(impl/simulation)$", "SweepTest#x", "-Da=1"],
            seeds.command("SweepTest#x  -Da=1", Path("out")))
        self.assertRaises(SystemExit, seeds.command, "NoSuchTest", Path("out"))

    def test_the_file_may_have_comments_and_any_line_ends(self) -> None:
        self.assertEqual(["ATest -Da=1", "BTest"],
                         seeds.lines("# why\r\n\r\n ATest -Da=1 \r\n  # more\nBTest"))

    def test_each_target_and_each_stored_line_names_tests_that_exist(self) -> None:
        for line in [*fuzz.TARGETS.values(), *seeds.lines(seeds.FILE.read_text("utf-8-sig"))]:
            for name in line.split()[0].split(","):
                self.assertIn(name, seeds.command(name, Path("out")))
