"""Tests of lab/harness that need no lab."""
import os
import re
import shutil
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

from harness.backend import Backend
from harness.cluster import Cluster
from harness.commands import TOP, Result, run
from harness.promises import Event, Observer, check_kept, holders
from harness.waiting import Failure, comes_true, wait_until
from runner.catalogue import trials_in

SAMPLE = '''
import pytest
from harness.plugin import use
from harness.waiting import Failure
from test_harness import Shells

pytestmark = pytest.mark.steps

@pytest.fixture(scope="module", params=[2, 3])
def size(request):
    use(request, Shells([f"of{request.param}"]))
    return request.param

def test_first_step(size):
    print(f"<first {size}>")

def test_breaks_two(size):
    print(f"<breaks {size}>")
    if size == 2:
        raise Failure("once: db")

def test_impossible():
    pytest.skip("no such device")
'''


class Shells(Backend):
    """Each node is a shell of this machine, with its name in the variable NODE."""

    wait_seconds = 0.5

    def exec(self, node: str, *command: str, timeout: float = 60) -> Result:
        if command[0] == "crm_mon":
            return Result(command, 0, f"the status on {node}")
        return run("env", f"NODE={node}", *command, timeout=timeout)

    def is_on(self, node: str) -> bool:
        return True

    def switch(self, verb: str, node: str) -> None:
        raise Failure(f"a shell cannot be switched {verb}")

    def keep_logs(self, folder: Path) -> None:
        print(f"<logs {self.names[0]} {folder.name}>")

    def down(self) -> None:
        print(f"<down {self.names[0]}>")


class WaitTest(unittest.TestCase):
    def test_a_condition_is_tried_once_without_time_and_not_after_it_holds(self) -> None:
        self.assertTrue(comes_true(lambda: True, -1))
        answers = [True, True, False, False]
        self.assertTrue(comes_true(answers.pop, 60, pause=0))
        self.assertEqual([True], answers)

    def test_a_limit_names_what_did_not_happen(self) -> None:
        with self.assertRaisesRegex(Failure, "alike: waited 0 s in vain for the same CIB"):
            wait_until(lambda: False, 0, "the same CIB", "alike")


class ClusterTest(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = Cluster(Shells(["a", "b", "c"]))

    def test_commands_follow_the_members_and_the_asked_node(self) -> None:
        self.assertEqual("a\n", self.cluster.run("echo $NODE"))
        self.cluster.backend.names = ["b", "c"]
        self.assertEqual(["b\n", "c\n"], self.cluster.each("echo $NODE"))
        self.cluster.asked = "c"
        self.cluster.expect("echo on   $NODE", "on c")

    def test_a_script_fails_with_its_first_failing_command(self) -> None:
        with self.assertRaisesRegex(Failure, r"b: `.*` ended with 1:\nbefore\n$"):
            self.cluster.each("echo before; [ $NODE != b ]; echo after")

    def test_a_missing_text_fails(self) -> None:
        with self.assertRaisesRegex(Failure, "does not print 'two' but: one"):
            self.cluster.expect("echo one", "one", "two")

    def test_a_command_is_repeated_until_it_succeeds_or_the_time_is_over(self) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory())
        with self.assertRaisesRegex(Failure, "(?s)b: waited 0.5 s in vain.*the status on b"):
            self.cluster.until("[ $NODE = 'a' ]", "b")
        self.cluster.backend.wait_seconds = 60
        self.cluster.until(f"! mkdir {folder}/$NODE")
        self.assertEqual(["a"], os.listdir(folder))


class PromisesTest(unittest.TestCase):
    def test_a_resource_may_move_after_a_stop_or_a_loss_of_power(self) -> None:
        first, second = Event(1, "a", "start", "db"), Event(3, "b", "start", "db")
        for end in (Event(2, "a", "stop", "db"), Event(2, "a", "power", "")):
            self.assertEqual({"db": "b"}, holders([first, end, second]))
        with self.assertRaisesRegex(Failure, "once: db ran on a until 3.001 and on b"):
            holders([first, second, Event(3.001, "a", "stop", "db")])

    def test_only_acknowledged_writes_have_to_be_kept(self) -> None:
        check_kept({1, 2}, {1, 2, 3}, "a")
        with self.assertRaisesRegex(Failure, "kept: a has lost 1 acknowledged writes, such as 2"):
            check_kept({1, 2}, {1, 3}, "a")

    def test_an_observer_remembers_a_single_look(self) -> None:
        looks: list[list[str]] = [[], ["db"], []]
        done = threading.Event()

        def look() -> list[str]:
            if not looks:
                done.set()
            return looks.pop() if looks else []

        with Observer(look, 0.001) as observer:
            self.assertTrue(done.wait(60))
        self.assertRaisesRegex(Failure, "once: these ran twice: db", observer.check)

    def test_an_observer_that_has_failed_proves_nothing(self) -> None:
        with Observer(lambda: [Path("/missing").read_text()], 0) as observer:
            observer.thread.join(60)
        self.assertRaises(FileNotFoundError, observer.check)


@unittest.skipUnless(shutil.which("pytest-3"), "Debian's python3-pytest is not installed")
class SelectionTest(unittest.TestCase):
    def python(self, *words: str) -> Result:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "test_sample.py").write_text(SAMPLE)
        shutil.copy(TOP / "lab/pytest.ini", folder)
        path = [folder, TOP / "lab", TOP / "lab/trials", TOP / "docs/clients", TOP / "tests",
                TOP / "tests/scripts"]
        return subprocess.run(["/usr/bin/python3", "-B", "-m", *words], text=True, cwd=TOP / "lab",
                              capture_output=True, timeout=300,
                              env={"PYTHONPATH": ":".join(map(str, path))})

    def test_steps_run_in_the_named_order_and_end_with_a_failure_on_their_nodes(self) -> None:
        result = self.python("harness", "test_sample", "breaks-two", "first-step")
        self.assertEqual(1, result.returncode, result)
        self.assertEqual(
            ["breaks 2", "logs of2 breaks-two-2", "down of2", "breaks 3", "first 3", "down of3"],
            re.findall("<(.*)>", result.stdout))
        self.assertIn("\nFAILED breaks-two-2: once: db\n", result.stdout)
        self.assertNotIn("\nSKIPPED: ", result.stdout)

    def test_the_status_is_77_only_if_no_trial_could_run(self) -> None:
        result = self.python("harness", "test_sample", "impossible")
        self.assertEqual(77, result.returncode, result)
        self.assertIn("\nSKIPPED: no such device\n", result.stdout)
        self.assertEqual(0, self.python("harness", "test_sample", "impossible",
                                        "first-step").returncode)

    def test_an_unknown_trial_is_refused(self) -> None:
        result = self.python("harness", "test_sample", "flood")
        self.assertEqual(2, result.returncode)
        self.assertIn("there is no trial flood; there are first-step, ", result.stderr)

    def test_each_file_is_collected_and_has_its_fixtures(self) -> None:
        result = self.python("pytest", "--setup-plan")
        self.assertEqual(0, result.returncode, result)
        for file in (TOP / "lab").glob("trials/*/test_*.py"):
            self.assertIn(f"{file.relative_to(TOP / 'lab')}::", result.stdout)

    def test_the_stages_know_the_names_of_the_trials(self) -> None:
        for module in ("lasting.test_lasting", "neighbourhood.test_neighbours"):
            self.assertEqual(self.python("harness", module, "--list").stdout.split(),
                             trials_in(f"{TOP}/lab/trials/{module.replace('.', '/')}.py"))


if __name__ == "__main__":
    unittest.main()
