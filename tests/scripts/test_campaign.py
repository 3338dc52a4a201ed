"""Tests of lab/trials/campaign that need no lab."""
import random
import tempfile
import unittest
import xml.etree.ElementTree as ET

from campaign import cluster, evidence, results
from campaign.__main__ import Campaign
from campaign.actions import Actions, Undo
from campaign.lasting_faults import KEEP_THE_VOTE, LASTING
from campaign.options import Options, parse
from campaign.plan import Planned, draw_faults, kinds_for, may_follow
from campaign.registry import FAULTS, Fault
from campaign.results import Results
from campaign.wiring import wire
from harness.promises import Event, Span, spans_of
from harness.waiting import Failure
from harness.witness import check_witnesses


class OptionsTest(unittest.TestCase):
    def test_defaults_are_one_campaign_of_a_hundred_faults(self) -> None:
        self.assertEqual(Options(), parse([]))
        self.assertEqual(list(range(1, 101)), parse([]).numbers())

    def test_lanes_share_the_faults(self) -> None:
        lanes = [parse(["--count", "7", "--lane", f"{lane}/3"]).numbers() for lane in (1, 2, 3)]
        self.assertEqual([[1, 4, 7], [2, 5], [3, 6]], lanes)

    def test_first_and_only(self) -> None:
        self.assertEqual([4, 5], parse(["--count", "5", "--first", "4"]).numbers())
        self.assertEqual([37], parse(["--only", "37"]).numbers())

    def test_the_command_repeats_the_options(self) -> None:
        arguments = ["--seed", "7", "--kinds", "cut,power", "--pairs", "0.5",
                     "--links", "2", "--clock", "--no-traced"]
        options = parse(arguments)
        self.assertEqual(options, parse(options.command().split()[1:]))


class FaultsTest(unittest.TestCase):
    def test_a_seed_gives_the_same_faults(self) -> None:
        # A change of this list makes the seeds in bug reports useless.
        options = Options(lasting=0)
        drawn = [[fault.kind for fault in draw_faults(options, kinds_for(options), number)]
                 for number in range(1, 6)]
        self.assertEqual(
            [["slow_fence", "full_disk"], ["cut_dc"], ["kill_role"], ["slow_fence"],
             ["slow_network", "full_disk"]], drawn)

    def test_a_pair_has_the_same_first_fault_and_the_same_choices(self) -> None:
        kinds = kinds_for(Options())
        for number in range(1, 50):
            alone, = draw_faults(Options(pairs=0, lasting=0), kinds, number)
            one, two = (draw_faults(Options(pairs=1, lasting=0), kinds, number) for _ in range(2))
            self.assertEqual(alone.kind, one[0].kind)
            self.assertEqual([fault.kind for fault in one], [fault.kind for fault in two])
            self.assertEqual([fault.draw.random() for fault in one],
                             [fault.draw.random() for fault in two])

    def test_about_a_third_are_pairs(self) -> None:
        kinds = kinds_for(Options())
        pairs = sum(len(draw_faults(Options(lasting=0), kinds, n)) - 1 for n in range(1, 1001))
        self.assertTrue(250 < pairs < 420, pairs)
        two = Options(nodes=2)
        self.assertEqual({1}, {len(draw_faults(two, kinds_for(two), n)) for n in range(1, 101)})

    def test_about_a_third_stay_while_others_come_and_go(self) -> None:
        drawn = [[fault.kind for fault in draw_faults(Options(), kinds_for(Options()), number)]
                 for number in range(1, 1001)]
        lasting = [kinds for kinds in drawn if kinds[0] in LASTING]
        self.assertTrue(280 < len(lasting) < 390, len(lasting))
        self.assertEqual(set(LASTING), {kinds[0] for kinds in lasting})
        self.assertEqual({2, 3}, set(map(len, lasting)))
        self.assertEqual(KEEP_THE_VOTE, {kinds[0] for kinds in lasting if "power" in kinds})

    def test_a_fault_without_effect_fails_the_campaign(self) -> None:
        actions = Campaign(Options(bound=0), []).actions
        with self.assertRaisesRegex(Failure, "effect: waited 0 s in vain for a write to fail"):
            actions.prove(lambda: False, "a write to fail")

    def test_the_second_fault_begins_before_the_first_one_ends(self) -> None:
        steps: list[str] = []

        def fake(name: str) -> Fault:
            def inject(on: Actions, draw: random.Random) -> Undo:
                steps.append(f"{name} begins")
                return lambda: steps.append(f"{name} ends")

            return inject

        FAULTS.update(one=fake("one"), two=fake("two"))
        self.addCleanup(lambda: [FAULTS.pop(name) for name in ("one", "two")])
        Campaign(Options(), []).overlap(
            [Planned(name, random.Random(1)) for name in ("one", "two")])
        self.assertEqual(["one begins", "two begins", "two ends", "one ends"], steps)

    def test_two_troubles_of_the_equipment_do_not_overlap(self) -> None:
        self.assertFalse(may_follow("device_fails", "storage_lies"))
        self.assertFalse(may_follow("cut", "unit_lies"))
        self.assertFalse(may_follow("unit_lies", "cut"))
        self.assertTrue(may_follow("storage_lies", "cut"))

    def test_faults_that_the_options_cannot_have_are_left_out(self) -> None:
        self.assertEqual({"cut_link", "clock_step", "kill_executor_on_full_disk"},
                         set(FAULTS) - set(kinds_for(Options())))
        self.assertIn("cut_link", kinds_for(Options(links=2)))
        self.assertNotIn("kill_role", kinds_for(Options(mode="compact")))
        self.assertNotIn("power_two", kinds_for(Options(nodes=2)))

    def test_an_unknown_kind_is_refused(self) -> None:
        with self.assertRaisesRegex(ValueError, "no fault flood here; the faults are a"):
            kinds_for(Options(kinds=["power", "flood"]))


class WitnessTest(unittest.TestCase):
    def test_a_span_ends_with_a_stop_or_with_the_power(self) -> None:
        events = [Event(1, "node1", "start", "w1"), Event(2, "node2", "start", "w2"),
                  Event(3, "node1", "stop", "w1"), Event(4, "node2", "power", ""),
                  Event(5, "node3", "start", "w2")]
        self.assertEqual([Span("w1", "node1", 1, 3), Span("w2", "node2", 2, 4),
                          Span("w2", "node3", 5, 9)], spans_of(events, 9))

    def test_a_resource_without_its_storage_does_no_harm(self) -> None:
        events = [Event(1, "node1", "start", "w1"), Event(1, "node1", "start", "wc"),
                  Event(2, "node1", "cut", ""), Event(4, "node1", "access", ""),
                  Event(5, "node1", "power", ""), Event(6, "node1", "access", "")]
        self.assertEqual([Span("w1", "node1", 1, 2), Span("w1", "node1", 4, 5),
                          Span("wc", "node1", 1, 5)], spans_of(events, 9, on_storage=["w1"]))

    def test_a_resource_on_two_nodes_is_found(self) -> None:
        with self.assertRaisesRegex(Failure, "once: w1 ran on node1 until 5.000 and on node2 from"):
            check_witnesses([Span("w1", "node1", 1, 5), Span("w1", "node2", 4, 6)])

    def test_a_long_run_is_compared_with_all_that_begin_in_it(self) -> None:
        with self.assertRaises(Failure):
            check_witnesses([Span("w1", "node1", 1, 9), Span("w1", "node1", 2, 3),
                             Span("w1", "node2", 5, 6)])

    def test_a_clone_and_a_move_are_no_failures(self) -> None:
        check_witnesses([Span("wc", "node1", 1, 9), Span("wc", "node2", 1, 9),
                         Span("w1", "node1", 1, 5), Span("w1", "node2", 5, 6)])


class ResultsTest(unittest.TestCase):
    def test_lanes_are_added_up(self) -> None:
        lanes = []
        with tempfile.TemporaryDirectory() as folder:
            for number, kind in enumerate(("cut", "power"), start=1):
                lane = Results(seed=5, pairs=1, asked=10, acknowledged=8, overtaken=1,
                               served={"disk_hangs": [3, 4 * number]})
                lane.kinds[kind] += number
                lane.add(number / 2, number, kind)
                lane.write(f"{folder}/{number}")
                lanes.append(results.read(f"{folder}/{number}"))
        self.assertEqual("3 faults, 2 pairs, seed 5: cut 1, power 2\n"
                         "longest time to recover: 1.0 s (fault 2, power)\n"
                         "changes: 20 sent, 16 acknowledged\n"
                         "actions that a loss of power has overtaken: 2\n"
                         "beside disk_hangs: served again after at most 8.0 s",
                         results.report(lanes))


class DocumentsTest(unittest.TestCase):
    def test_the_configuration_is_xml(self) -> None:
        self.assertEqual(4, len(ET.fromstring(cluster.cluster_options(Options(watchdog=True)))))
        resources = ET.fromstring(cluster.resources(wire(["node1", "node2", "node3"])))
        self.assertEqual(4, len(resources.findall(".//nvpair[@value='unfencing']"))
                         - len(resources.findall(".//nvpair[@name='provides']")))

    def test_the_timeline_is_xml_whatever_a_mark_says(self) -> None:
        picture = evidence.timeline(["node1"], [Span("w1", "node1", 1, 3)], [(2, "a < b & c")], 4)
        self.assertEqual(["a < b & c"], [text.text for text in ET.fromstring(picture).iter()
                                         if text.get("fill") == "#c33"])


if __name__ == "__main__":
    unittest.main()
