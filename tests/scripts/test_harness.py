"""Tests of lab/harness that need no lab."""
import os
import tempfile
import threading
import unittest
from pathlib import Path

from harness.backend import Backend
from harness.cluster import Cluster
from harness.commands import Result, run
from harness.promises import Event, Observer, check_kept, holders
from harness.waiting import Failure, comes_true, wait_until


class Shells(Backend):
    """Each node is a shell of this machine, with its name in the variable NODE."""

    wait_seconds = 0.001  # `timeout 0` has no limit

    def exec(self, node: str, *command: str, timeout: float = 300) -> Result:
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
        with self.assertRaisesRegex(Failure, "(?s)b: waited 0.001 s in vain.*the status on b"):
            self.cluster.until("[ $NODE = 'a' ]", "b")
        self.cluster.backend.wait_seconds = 300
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
            self.assertTrue(done.wait(300))
        self.assertRaisesRegex(Failure, "once: these ran twice: db", observer.check)

    def test_an_observer_that_has_failed_proves_nothing(self) -> None:
        with Observer(lambda: [Path("/missing").read_text()], 0) as observer:
            observer.thread.join(60)
        self.assertRaises(FileNotFoundError, observer.check)


if __name__ == "__main__":
    unittest.main()
