"""Tests of the stages, the commands and the report of ci/test, with shell lines as stages."""
import contextlib
import io
import os
import re
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from unittest import mock

from runner import junit
from runner.__main__ import plan
from runner.catalogue import QUICK, SHORT_LAB, SLOW, SOME_CLUSTER_CASES, Catalogue
from runner.report import Report
from runner.stages import Result, Runner, Stage, Status
from runner.trials import LAB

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
    def statuses(self, *stages: Stage, jobs: int = 2) -> list[str]:
        self.results = Runner(self.folder, jobs).run(stages)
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
            shell("cases", "echo 'SKIPPED: 8 of 80'")))
        self.assertEqual([["no root"], ["8 of 80"]],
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

    def test_a_stage_follows_another_whatever_its_result(self) -> None:
        self.assertEqual(["FAILED", "passed", "passed"], self.statuses(
            shell("first", f"{await_file('free')}; touch first; false"),
            replace(shell("second", "test -e first"), after="first"), shell("free", "touch free")))

    def test_a_stage_that_hangs_fails_whatever_its_status(self) -> None:
        stage = shell("a", "trap 'touch clean; exit 0' TERM; touch ready; sleep 600 & wait")
        with mock.patch.object(Stage, "limit", lambda _: 0 if Path("ready").exists() else 600):
            self.assertEqual(["FAILED"], self.statuses(stage))
        self.assertTrue(Path("clean").exists())

    def test_a_stage_cannot_need_an_unknown_one(self) -> None:
        self.assertRaises(ValueError, self.statuses, replace(shell("a", "true"), needs="b"))


class ReportTest(InFolder):
    def report(self, *results: Result, may_skip: bool = True) -> Report:
        return Report(results, junit.read_reports(self.folder), 125, may_skip)

    def test_only_a_run_without_omissions_claims_all(self) -> None:
        passed = Result("java", Status.PASSED, 61)
        self.assertEqual("all checks passed", self.report(passed).verdict())
        report = self.report(replace(passed, omissions=["2 of 9"]))
        self.assertTrue(report.passed())
        self.assertNotIn("all", report.verdict())

    def test_a_skip_fails_the_quick_tests(self) -> None:
        passed = Result("java", Status.PASSED, 61)
        self.assertTrue(self.report(passed, may_skip=False).passed())
        self.assertFalse(self.report(replace(passed, omissions=["x"]), may_skip=False).passed())
        Path("TEST-a.xml").write_text(REPORT.format(failures=0, failure=""))
        self.assertFalse(self.report(passed, may_skip=False).passed())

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
        self.assertIn("    1:01   1:35  java               passed", lines)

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
        report = self.report(Result("lint", Status.FAILED, evidence=["line"], processor_seconds=7))
        self.assertEqual(["\nfailures:", "  lint: line",
                          "\nFAILED: lint (2:05, and 0:07 of processor time)"],
                         list(report.lines())[-3:])


class CommandsTest(unittest.TestCase):
    """With the real stages."""

    def setUp(self) -> None:
        self.enterContext(contextlib.chdir(TOP))
        self.enterContext(mock.patch.dict(os.environ, SYSTOLE_IMAGE=""))
        self.catalogue = Catalogue(Path("out"))

    def stages(self, *words: str) -> dict[str, Stage]:
        return {stage.name: stage for stage in plan(words, self.catalogue)}

    def test_each_command_has_its_fixed_list(self) -> None:
        for words, names in (("", list(QUICK)), ("slow", list(SLOW)), ("lab", list(SHORT_LAB))):
            self.assertEqual(["build", "image", *names], list(self.stages(*words.split())))

    def test_the_three_commands_run_each_java_test_once(self) -> None:
        modules = re.findall("<module>(.*)</module>", Path("pom.xml").read_text())
        stages = self.stages() | self.stages("slow") | self.stages("lab")
        runs = [stage.command[2:4] for stage in stages.values()
                if stage.command[0] == "tests/runner/java"]
        for module in modules:
            self.assertCountEqual(["quick", "slow", "lab"],
                                  [kind for pattern, kind in runs if re.search(pattern, module)])

    def test_no_java_test_has_an_unknown_tag(self) -> None:
        tags = {tag for pattern in ("*", "impl/*", "impl/*/*")
                for file in Path().glob(f"{pattern}/src/test/**/*.java")
                for tag in re.findall(r'@(?:[\w.]+\.)?Tag\("(.*)"\)', file.read_text("utf-8"))}
        self.assertEqual({"lab", "slow"}, tags)

    def test_the_programs_and_cases_exist(self) -> None:
        for stage in self.catalogue.everything():
            program = next(word for word in stage.command if word != "env" and "=" not in word)
            self.assertTrue(os.access(program, os.X_OK) or program == "python3"
                            or program.startswith("target/"), program)
        cases = [file.stem for file in Path("tests/acceptance").rglob("*.json")]
        for name in SOME_CLUSTER_CASES:
            self.assertEqual([name], [case for case in cases if name in case])

    def test_the_manual_lists_each_stage(self) -> None:
        pages = "".join(Path(page).read_text("utf-8")
                        for page in ("lab/README.md", "docs/develop/tests.md"))
        self.assertEqual([], [stage.name for stage in self.catalogue.everything()
                              if f"`{stage.name}`" not in pages])

    def test_a_whole_run_has_each_stage_in_its_whole_length(self) -> None:
        stages = self.stages("all")
        self.assertEqual({stage.name for stage in self.catalogue.everything()}
                         - {stage.name for stage in self.catalogue.short_forms()}, set(stages))
        for name in ("java", "java-slow", "java-lab", "refinement", "refinement-slow"):
            self.assertIn("-Dsystole.all=true", stages[name].command)
        self.assertEqual(["--processes", "node"], stages["cluster-cases"].command[-2:])

    def test_a_whole_run_gives_each_trial_its_own_lab_or_the_shared_packages(self) -> None:
        stages = self.stages("all")
        self.assertEqual({""}, {stage.lock for stage in stages.values()})
        self.assertEqual("lab/nodes/own-lab", stages["faults"].command[0])
        self.assertEqual("packages", stages["week"].needs)
        self.assertEqual(LAB, self.stages("lab")["some-faults"].lock)

    def test_named_stages_bring_only_what_they_need(self) -> None:
        for names in (["build", "image", "faults"], ["build", "image", "packages", "week"],
                      ["build", "future"], ["lint"]):
            self.assertEqual(names, list(self.stages("all", names[-1])))
        os.environ["SYSTOLE_IMAGE"] = "other"
        self.assertEqual(["image", "week"], list(self.stages("lab", "week")))


if __name__ == "__main__":
    unittest.main()
