"""The verdicts of the upgrade and of the benchmark with slow operations."""
import unittest
from itertools import product

from short_cib import repeated
from slow.agent import BEGINS, Event
from slow.workload import Workload
from slow_operations_page import FAULTS, OPERATIONS, Sample, misses, table

RIGHT = ("w.mail.start p.queue.start p.relay.start w.cache.stop p.disk.stop w.db.pre-promote"
         " p.db.pre-promote w.db.promote w.db.post-promote p.db.post-promote p.address.start"
         " w.vm.migrate_to p.vm.migrate_from w.vm.stop b.vm.probe w.web.monitor")


def events(calls: str) -> list[Event]:
    return [Event(at + offset, *[*call.split("."), result]) for at, call in enumerate(calls.split())
            for offset, result in ((0, BEGINS), (0.5, "0"))]


class UpgradeTest(unittest.TestCase):
    def test_each_kind_of_mistake(self) -> None:
        begin, end, *rest = events(RIGHT)
        for seen, wanted in (
                (events(RIGHT), []),
                (events(f"w.mail.start {RIGHT}"), ["mail.start on w began 2 times, not 1"]),
                (events(f"{RIGHT} p.vm.start"), ["vm.start on p began 1 times, not 0"]),
                (events(RIGHT.replace("p.db.post-promote", "")),
                 ["db.post-promote on p began 0 times, not 1"]),
                ([begin, *rest], ["mail.start on w did not succeed"]),
                ([begin, *rest, end._replace(time=99)],
                 ["relay.start began before the end of mail.start"])):
            self.assertEqual(wanted, list(Workload("w", "p", "b").mistakes(seen)))


class BenchmarkTest(unittest.TestCase):
    def test_the_goal_is_about_the_added_median(self) -> None:
        even = [Sample(fault, operation, 2, 0) for fault, operation in product(FAULTS, OPERATIONS)]
        late = Sample("dc", "stop", 2.6, 0)
        self.assertEqual([], misses([*even, *even, late]))
        self.assertEqual(["the DC is lost during a stop"], misses([*even, late, late]))
        self.assertEqual(["the DC is lost during a migration"], misses(even[:-1]))
        self.assertIn("| a stop | 2.60 (2.00 to 2.60) | **0.60** | not measured | |",
                      table([*even, late, late], []))


class CasesTest(unittest.TestCase):
    def test_a_text_is_repeated(self) -> None:
        self.assertEqual(["vm2", "vm3"], repeated("{2..3} vm{i}"))
        self.assertEqual(["vm"], repeated("vm"))
