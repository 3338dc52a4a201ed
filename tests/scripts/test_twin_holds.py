"""The twin's held steps, notifications, orders and alignments, without machines."""
import unittest

from twin.alignment import aligned, next_alignment
from twin.comparison import Comparison, Difference, compare
from twin.drawing import STEPS, draw
from twin.held_steps import ACTIONS, NOTIFICATIONS
from twin.observation import observe
from twin.record import Call, Outcome
from twin.scenario import ALIGN, Act, Scenario, Step, Verb

CIB = """<cib><configuration><resources><primitive id="solo"/>
<group id="web"><primitive id="disk"/><primitive id="app"/></group>
<clone id="dbs"><primitive id="db"/></clone></resources><constraints>
<rsc_order id="o" first="dbs" first-action="promote" then="web" then-action="start"/>
</constraints></configuration></cib>"""


def scenario(*kinds: str) -> Scenario:
    return Scenario(0, "ab", "ab", False, [Step([Act(Verb.RUN, "a")], kind=kind) for kind in kinds])


def differences(*plays: str) -> list[str]:
    """A play has words RESOURCE.ACTION."""
    def call(word: str) -> Call:
        resource, action = word.split(".")
        return Call(1, "a", resource, action, "0", "started",
                    {"OCF_RESKEY_CRM_meta_notify_promote_uname": "a"})

    ours, theirs = (observe(scenario(), [Outcome(calls=[*map(call, play.split())], cib=CIB)])
                    for play in plays)
    return [each.name for each in compare(scenario(), ours, [theirs], "3.0").unlisted]


class HoldsTest(unittest.TestCase):
    def test_each_action_is_held_and_released(self) -> None:
        held = [step for seed in range(100) for step in draw(seed).steps() if step.held()]
        self.assertEqual({*ACTIONS, *NOTIFICATIONS} - {"notify"},
                         {step.held().split(".")[1] for step in held})
        for step in held:
            self.assertEqual(Verb.RELEASE, step.acts[-1].verb)
            self.assertNotIn(Act(Verb.REST), step.acts)

    def test_a_lost_notification_differs_but_not_a_repeated_one(self) -> None:
        self.assertEqual(["notification db post-promote on a about a"],
                         differences("db.promote", "db.promote db.post-promote"))
        self.assertEqual([], differences("db.pre-promote", "db.pre-promote db.pre-promote"))

    def test_related_calls_keep_their_order(self) -> None:
        for first, then in (("disk.start", "app.start"), ("app.stop", "disk.stop"),
                            ("db.promote", "app.start"), ("disk.stop", "db.demote"),
                            ("db.post-promote", "disk.start"), ("db.pre-stop", "db.stop")):
            self.assertEqual([f"order of {first} and {then}".replace(".", " ")],
                             differences(f"{then} {first}", f"{first} {then}"))

    def test_unrelated_calls_have_no_order(self) -> None:
        self.assertEqual([], differences("solo.start app.start", "app.start solo.start"))

    def test_a_further_call_is_reported_once(self) -> None:
        self.assertEqual(["calls of db on a"],
                         differences("db.start", "db.start db.promote db.post-promote"))
        self.assertEqual(["calls of disk on a"],
                         differences("disk.start app.start disk.start", "disk.start app.start"))


class AlignmentTest(unittest.TestCase):
    def test_the_comparison_goes_on_after_an_alignment(self) -> None:
        same = {"rest": "yes"}
        apart = same | {"attribute fail-count-solo#start_0 of a": "1"}
        aligning = ("delete", ALIGN, "look")
        unseen: dict[str, str] = {}
        for kinds, play, compared, partings in (
                (("delete", "look", "look"), [same, apart, apart, apart], [1], [1]),
                (aligning, [same, apart, same, same], [1, 3], [1]),
                (aligning, [same, unseen, same, same], [3], [1]),
                (aligning, [same, apart, apart, apart], [1], [1, 2])):
            self.assertEqual(([], compared, partings),
                             compare(scenario(*kinds), [same] * 4, [play], "3.0")[:3])

    def test_when_an_alignment_is_due(self) -> None:
        self.assertEqual(3, next_alignment(draw(1), Comparison([], [], [3])))
        self.assertIsNone(next_alignment(draw(1), Comparison([], [], [STEPS - 1])))
        self.assertIsNone(next_alignment(aligned(draw(1), 3), Comparison([], [], [3, 4])))
        wrong = Difference(3, "stop", "fenced", "a", "")
        self.assertIsNone(next_alignment(draw(1), Comparison([wrong], [], [3])))

    def test_an_alignment_drops_no_step(self) -> None:
        for seed in range(2 * STEPS):
            steps = aligned(draw(seed), seed % STEPS).steps()
            self.assertEqual(ALIGN, steps.pop(seed % STEPS + 1).kind)
            self.assertEqual([step.acts for step in draw(seed).steps()],
                             [step.acts for step in steps])
