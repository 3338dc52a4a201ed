"""Tests of the stages, the selection and the report of ci/test, with shell lines as stages."""
import contextlib
import io
import os
import re
import subprocess
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from unittest import mock

from runner import history, junit, selection, turns
from runner.__main__ import fast, whole
from runner.catalogue import CONCERNS, IMAGE, UNIT_TESTS, Catalogue
from runner.report import Report
from runner.stages import Result, Runner, Stage, Status

TOP = Path(__file__).resolve().parents[2]
REPORT = """<testsuite name="io.systole.SlowTest" time="1,075.2" tests="5" failures="{failures}"
    errors="0" skipped="3">
  <testcase name="works">{failure}</testcase>
  <testcase name="a"><skipped message="no property"/></testcase>
  <testcase name="b"><skipped>org.opentest4j.TestAbortedException: Assumption failed: no suite
    at somewhere</skipped></testcase>
  <testcase name="c"><skipped message="Assumption failed: no suite"/></testcase>
</testsuite>"""


def shell(name: str, line: str) -> Stage:
    return Stage(name, ["sh", "-c", line], 10)


def await_file(name: str) -> str:
    return f"timeout 120 sh -c 'until [ -e {name} ]; do sleep 0.05; done'"


class InFolder(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.chdir(self.folder))
        self.output = self.enterContext(contextlib.redirect_stdout(io.StringIO()))


class StagesTest(InFolder):
    def statuses(self, *stages: Stage, jobs: int = 2, budget: float = 1e6) -> list[str]:
        self.results = Runner(self.folder, jobs, budget).run(stages)
        return [result.status.value for result in self.results]

    def test_a_failure_stops_only_the_stages_that_need_it(self) -> None:
        self.assertEqual(["FAILED", "skipped", "skipped", "passed"], self.statuses(
            shell("build", "printf broken; false"), replace(shell("a", "touch a"), needs="build"),
            replace(shell("b", "true"), needs="a"), shell("lint", "true")))
        self.assertFalse(Path("a").exists())
        self.assertEqual(["the stage build has not passed"], self.results[1].omissions)
        self.assertEqual(["broken"], self.results[0].evidence)

    def test_the_output_of_a_stage_goes_only_to_its_log(self) -> None:
        self.statuses(shell("a", "echo details"))
        self.assertNotIn("details", self.output.getvalue())
        self.assertEqual("details\n", Path("a.log").read_text())

    def test_a_stage_has_its_own_processor_time(self) -> None:
        work = "python3 -c 'import time\nwhile time.process_time() < 0.3: pass'"
        self.statuses(shell("busy", work), replace(shell("late", "true"), needs="busy"))
        self.assertGreaterEqual(self.results[0].processor_seconds, 0.3)
        self.assertLess(self.results[1].processor_seconds, 0.3)

    def test_a_stage_reports_what_it_left_out(self) -> None:
        self.assertEqual(["skipped", "passed"], self.statuses(
            shell("lab", "echo 'SKIPPED: no root' >&2; exit 77"),
            replace(shell("cases", "echo 'SAMPLED: 8 of 80'"), sample="one list")))
        self.assertEqual([["no root"], ["8 of 80", "one list"]],
                         [result.omissions for result in self.results])

    def test_a_failed_stage_keeps_the_lines_that_report_the_failure(self) -> None:
        self.statuses(shell("cases", "echo FAILS one; seq 90; false"),
                      shell("mute", "seq 90; false"), shell("good", "echo 0 FAILED"))
        last = list(map(str, range(41, 91)))
        self.assertEqual([["FAILS one", *last], last, ()],
                         [result.evidence for result in self.results])

    def test_a_failure_keeps_the_output_that_it_announces(self) -> None:
        self.statuses(shell("trial", "echo before; echo FAILED with:; seq 90; false"))
        self.assertEqual(["FAILED with:", *map(str, [*range(1, 31), *range(41, 91)])],
                         self.results[0].evidence)

    def test_two_stages_run_at_once(self) -> None:
        self.assertEqual(["passed", "passed"], self.statuses(
            shell("a", f"touch a; {await_file('b')}"), shell("b", f"touch b; {await_file('a')}")))

    def test_a_stage_waits_for_its_lock_and_lets_others_pass(self) -> None:
        self.assertEqual(["passed"] * 3, self.statuses(
            replace(shell("first", f"{await_file('free')} && touch first"), lock="lab"),
            replace(shell("second", "test -e first"), lock="lab"), shell("free", "touch free")))

    def test_only_optional_stages_give_way_to_the_budget(self) -> None:
        self.assertEqual(["passed", "skipped"], self.statuses(
            shell("a", "true"), replace(shell("b", "true"), optional=True), budget=5))

    def test_a_stage_that_hangs_fails_whatever_its_status(self) -> None:
        stage = shell("a", "trap 'touch clean; exit 0' TERM; touch ready; sleep 600 & wait")
        with mock.patch.object(Stage, "limit", lambda _: 0 if Path("ready").exists() else 600):
            self.assertEqual(["FAILED"], self.statuses(stage))
        self.assertTrue(Path("clean").exists())

    def test_a_stage_cannot_need_an_unknown_one(self) -> None:
        self.assertRaises(ValueError, self.statuses, replace(shell("a", "true"), needs="b"))


class ReportTest(InFolder):
    def report(self, *results: Result, **left_out: str) -> Report:
        return Report(results, junit.read_reports(self.folder), left_out, 125, 7)

    def test_only_a_run_without_omissions_claims_all(self) -> None:
        passed = Result("java", Status.PASSED, 61)
        self.assertEqual("all checks passed", self.report(passed).verdict())
        for report in (self.report(passed, lab="not chosen"),
                       self.report(replace(passed, omissions=["2 of 9"]))):
            self.assertTrue(report.passed())
            self.assertNotIn("all", report.verdict())

    def test_java_tests_are_counted_timed_and_listed(self) -> None:
        Path("cib").mkdir()
        Path("cib/TEST-a.xml").write_text(REPORT.format(failures=0, failure=""))
        report = self.report(Result("java", Status.PASSED, 61, processor_seconds=95))
        self.assertEqual(["SlowTest (1 test): no property", "SlowTest (2 tests): no suite"],
                         report.omissions())
        self.assertNotIn("all", report.verdict())
        *lines, last = report.lines()
        self.assertEqual("2 passed, 0 failed, 3 skipped", last)
        self.assertEqual([" 17:55  SlowTest"], list(report.slowest_classes()))
        self.assertIn(f"   17:55  cib                  {last}", lines)
        self.assertIn("    1:01   1:35  java           passed", lines)

    def test_a_failed_test_or_a_broken_report_fails_the_run(self) -> None:
        for text in (REPORT.format(failures=1, failure="<failure/>"), "<testsuite"):
            Path("TEST-a.xml").write_text(text)
            report = self.report(Result("java", Status.PASSED))
            self.assertFalse(report.passed())
            self.assertEqual(1, len(report.tests.failures))

    def test_a_failed_test_is_listed_with_its_reason(self) -> None:
        failure = '<error message="nobody listens&#10;at all"/>'
        Path("TEST-a.xml").write_text(REPORT.format(failures=1, failure=failure))
        self.assertIn("  SlowTest.works: nobody listens", list(self.report().lines()))

    def test_a_failed_test_shows_its_message_and_its_place(self) -> None:
        failure = ("<failure>Mismatch: one\ntwo\n\tat org.junit.Assert.fail(Assert.java:1)\n"
                   "\tat io.systole.SlowTest.works(SlowTest.java:7)</failure>")
        Path("TEST-a.xml").write_text(REPORT.format(failures=1, failure=failure))
        self.assertEqual(["SlowTest.works:", "  Mismatch: one", "  two",
                          "  at io.systole.SlowTest.works(SlowTest.java:7)"],
                         self.report().failures()[:-1])

    def test_a_failed_stage_fails_the_run(self) -> None:
        report = self.report(Result("lint", Status.FAILED, evidence=["line 3"]), lab="not chosen")
        self.assertEqual(["\nfailures:", "  lint: line 3", "\nFAILED: lint (2:05, SYSTOLE_SEED=7)"],
                         list(report.lines())[-3:])


class HistoryTest(InFolder):
    def git(self, *words: str) -> None:
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *words],
                       check=True, capture_output=True)

    def commit(self, name: str) -> None:
        Path(name).touch()
        self.git("add", name)
        self.git("commit", "-m", name)

    def test_changes_count_since_main_or_for_the_last_commits(self) -> None:
        self.git("init", "--initial-branch=main")
        self.commit("0")
        self.assertIsNone(history.changed_files())
        for number in range(1, 12):
            self.commit(str(number))
        self.assertEqual({str(number) for number in range(2, 12)}, history.changed_files())
        self.git("switch", "-c", "work")
        self.commit("committed")
        Path("new").touch()
        self.assertEqual({"committed", "new"}, history.changed_files())

    def test_the_seed_follows_the_files_and_not_the_message(self) -> None:
        self.git("init")
        self.commit("a")
        seed = history.tree_seed()
        self.git("commit", "--amend", "-m", "another message")
        self.assertEqual(seed, history.tree_seed())
        self.commit("b")
        self.assertNotEqual(seed, history.tree_seed())


class SelectionTest(unittest.TestCase):
    """With the real stages."""

    def setUp(self) -> None:
        self.enterContext(contextlib.chdir(TOP))
        self.catalogue = Catalogue(0, False, Path("out"))
        self.fixed = [self.catalogue.java_in_lab(), *self.catalogue.in_every_lab_run()]
        self.trials = self.catalogue.trials()

    def choose(self, wanted: set[str], seed: int) -> tuple[list[Stage], dict[str, str]]:
        return selection.choose(self.fixed, self.trials, wanted, seed)

    def test_each_trial_has_its_turn(self) -> None:
        for seed, trial in enumerate(self.trials):
            self.assertCountEqual([*self.fixed, trial], self.choose(set(), seed)[0])

    def test_a_change_chooses_the_trials_that_it_concerns(self) -> None:
        wanted = selection.concerned(CONCERNS, ["README.md", "impl/client/src/main/java/A.java"])
        self.assertEqual({"store"}, wanted)
        self.assertEqual(["store"], [each.name for each in self.choose(wanted, 0)[0]
                                     if each.optional])

    def test_a_change_of_everything_keeps_the_budget_and_lists_the_rest(self) -> None:
        for seed in range(len(self.trials)):
            stages, left_out = self.choose(set(CONCERNS), seed)
            self.assertLessEqual(sum(each.seconds for each in stages), selection.MAX_TOTAL_SECONDS)
            self.assertCountEqual([*CONCERNS, *(stage.name for stage in self.fixed)],
                                  [*left_out, *(stage.name for stage in stages)])

    def test_the_folders_and_commands_exist(self) -> None:
        for folder in {folder for folders in CONCERNS.values() for folder in folders}:
            self.assertTrue(any(TOP.glob(f"{folder}*")), folder)
        for stage in [*self.catalogue.sources(), *self.catalogue.surroundings(), *self.fixed,
                      *self.catalogue.comparisons(), *self.trials]:
            program = next(word for word in stage.command if word != "env" and IMAGE not in word)
            self.assertTrue(os.access(program, os.X_OK), program)

    def test_each_slow_java_test_has_its_turn_and_is_listed_otherwise(self) -> None:
        stages = [replace(self.catalogue, seed=seed).java_in_lab() for seed in range(6)]
        for tag in turns.TAGS:
            self.assertEqual(1, sum(tag not in " ".join(stage.command) for stage in stages))
        self.assertEqual(5, sum("ConsoleBrowserTest" in stage.sample for stage in stages))
        self.assertIn("CorosyncEngineTest", stages[0].command[-1])

    def test_the_stage_commands_has_one_turn_and_is_listed_otherwise(self) -> None:
        plans = [fast(replace(self.catalogue, seed=seed)) for seed in range(6)]
        self.assertEqual([(True, False), *[(False, True)] * 5],
                         [(any(stage.name == "commands" for stage in stages), "commands" in left)
                          for stages, left in plans])

    def test_no_java_test_has_an_unknown_tag(self) -> None:
        tags = {tag for lab in (True, False)
                for _, source in turns.classes(turns.ALL_MODULES, lab)
                for tag in re.findall(r'@Tag\("(.*)"\)', source)}
        self.assertEqual({"lab", *turns.TAGS}, tags)

    def test_a_whole_run_takes_no_sample(self) -> None:
        full = replace(self.catalogue, whole=True)
        for stage in full.everything():
            self.assertEqual("", stage.sample)
            self.assertNotIn("--sample", stage.command)

    def test_a_whole_run_gives_each_trial_its_own_lab_or_the_shared_packages(self) -> None:
        stages = {stage.name: stage for stage in whole(self.catalogue, [])[0]}
        self.assertEqual({"", UNIT_TESTS}, {stage.lock for stage in stages.values()})
        self.assertEqual("lab/nodes/own-lab", stages["faults"].command[0])
        self.assertEqual("packages", stages["week"].needs)
        self.assertLessEqual({"java", "refinement", "lint", "format", "future", "unprivileged",
                              "packages", "image-graphs", *CONCERNS}, set(stages))

    def test_named_stages_of_a_whole_run_bring_only_what_they_need(self) -> None:
        for names in (["image", "faults"], ["image", "packages", "week"], ["build", "future"],
                      ["lint"]):
            self.assertEqual(names, [stage.name for stage in whole(self.catalogue, names[-1:])[0]])


if __name__ == "__main__":
    unittest.main()
