"""The twin's drawing, comparison, promises and reduction, without machines."""
import tempfile
import unittest
from pathlib import Path

from twin.cases import read_case, write_case
from twin.comparison import Difference, compare
from twin.configurations import part
from twin.drawing import KINDS, STEPS, draw
from twin.observation import observe
from twin.promises import broken_promises, while_right
from twin.record import POWER, Call, Outcome
from twin.reduction import reduce
from twin.scenario import Act, Impact, Scenario, Step, Verb


def call(node: str, subject: str, action: str, **environment: str) -> Call:
    state = "started" if action == "start" else "stopped"
    return Call(1, node, subject, action, "0", state, environment)


def one_step(impact: Impact = Impact.ROUTINE, verb: Verb = Verb.RUN) -> Scenario:
    return Scenario(0, "ab", "ab", False, [Step([Act(verb, "a")], impact=impact, kind="work")])


START_A, START_B = call("a", "solo", "start"), call("b", "solo", "start")
STOP_A, OFF_A = call("a", "solo", "stop"), call("a", POWER, "off")
FENCE_A = call("b", "fencing", "reboot", nodename="A")


class DrawingTest(unittest.TestCase):
    def test_a_seed_gives_one_scenario(self) -> None:
        self.assertEqual(draw(7), draw(7))
        self.assertEqual(STEPS + 1, len(draw(7).steps()))

    def test_each_kind_of_step_is_drawn(self) -> None:
        drawn = {step.kind.split()[0] for seed in range(200) for step in draw(seed).steps()[1:]}
        self.assertEqual({kind.__name__.replace("_", "-") for kind in KINDS}, drawn)

    def test_a_case_holds_its_scenario(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "case.twin")
            write_case(draw(3), Difference(STEPS, "stop", "fenced", "alpha", ""), file)
            self.assertEqual((draw(3), {"fenced": ""}), read_case(file))


class ComparisonTest(unittest.TestCase):
    def differences(self, *plays: list[Call]) -> list[str]:
        ours, *theirs = (observe(one_step(), [Outcome(calls=calls), Outcome()]) for calls in plays)
        return [each.name for each in compare(one_step(), ours, theirs, "3.0").unlisted]

    def test_a_missing_probe_differs(self) -> None:
        self.assertEqual(["calls of solo on a"],
                         self.differences([START_A], [call("a", "solo", "probe"), START_A]))

    def test_only_unlisted_variables_differ(self) -> None:
        theirs = call("a", "solo", "start", PCMK_service="x",
                      PCMK_logfile="/var/log/pacemaker/pacemaker.log")
        self.assertEqual(["environment of solo start on a: PCMK_service"],
                         self.differences([START_A], [theirs]))

    def test_each_answer_of_pacemaker_counts(self) -> None:
        self.assertIn("state of solo on a", self.differences([START_A], [START_B]))
        self.assertEqual([], self.differences([START_A], [START_B], [START_A]))

    def unlisted(self, *steps: tuple[str, dict[str, str], dict[str, str]]) -> list[int]:
        """The steps that differ. Each is a kind, with Systole's and Pacemaker's values."""
        scenario = Scenario(0, "ab", "ab", False, [
            part("constraints", "<rsc_colocation rsc='vm' with-rsc='solo'/>"),
            *(Step([Act(Verb.RUN, "a")], kind=step[0]) for step in steps)])
        rest = {"rest": "yes"}
        ours = [rest, *(rest | step[1] for step in steps)]
        theirs = [rest, *(rest | step[2] for step in steps)]
        return sorted({each.step for each in compare(scenario, ours, [theirs], "2.1").unlisted})

    def test_a_listed_condition_may_stay_but_not_return(self) -> None:
        monitor = {"monitor solo 2000 ms on a": "runs"}
        self.assertEqual([4], self.unlisted(
            ("clean-up (unmanaged)", {}, monitor), ("look", {}, monitor), ("look", {}, {}),
            ("look", {}, monitor)))

    def test_a_listed_event_may_not_be_repeated_in_another_kind_of_step(self) -> None:
        probe = {"calls of solo on a": "probe=7"}
        self.assertEqual([2], self.unlisted(("clean-up (unmanaged)", probe, {}),
                                            ("look", probe, {})))

    def test_a_listed_cause_covers_its_consequences(self) -> None:
        ours = {"state of solo on b": "started", "state of vm on a": "started"}
        theirs = {"state of solo on a": "started"}
        self.assertEqual([], self.unlisted(("move", ours, theirs)))
        swapped = {**theirs, "state of vm on b": "started"}
        self.assertEqual([1], self.unlisted(("move", ours, swapped)))


class PromisesTest(unittest.TestCase):
    def test_each_promise(self) -> None:
        loss = one_step(Impact.FENCING, Verb.POWER_OFF)
        for scenario, outcome, broken in (
                (one_step(), Outcome(calls=[STOP_A, START_B]), ""),
                (one_step(), Outcome(calls=[START_B, STOP_A]), "1"),
                (loss, Outcome(calls=[OFF_A, FENCE_A, START_B]), ""),
                (loss, Outcome(calls=[OFF_A, START_B, FENCE_A]), "2"),
                (loss, Outcome(calls=[OFF_A]), "7"),
                (one_step(), Outcome(trouble="no rest"), "7"),
                (one_step(), Outcome(calls=[FENCE_A, OFF_A]), "8"),
                (one_step(Impact.NONE), Outcome(calls=[STOP_A, START_A]), "8")):
            with self.subTest(outcome):
                found = broken_promises(scenario, [Outcome(calls=[START_A]), outcome])
                self.assertEqual([f"promise {n}" for n in broken], [each.name for each in found])

    def test_a_play_counts_until_a_resource_runs_twice(self) -> None:
        first = Outcome(calls=[START_A])
        moved, twice = Outcome(calls=[STOP_A, START_B]), Outcome(calls=[START_B])
        self.assertEqual([True, True], [*map(bool, while_right(one_step(), [first, moved]))])
        self.assertEqual([True, False], [*map(bool, while_right(one_step(), [first, twice]))])


class ReductionTest(unittest.TestCase):
    def test_only_the_cause_stays(self) -> None:
        def search(scenario: Scenario) -> list[Difference]:
            return [Difference(number, step.kind, "calls", "", "probe")
                    for number, step in enumerate(scenario.steps())
                    if step.kind.split()[0] == "start"]

        long = next(each for each in (draw(seed, holds=0) for seed in range(100))
                    if search(each) and search(each)[0].step > 10)
        short, found = reduce(long, search(long)[0], search, tries=100)
        self.assertEqual((1, 3, 2), (len(short.parts()), len(short.steps()), found.step))
