"""Tests of the timeline of agent calls, on made-up events of processes."""
import unittest
from unittest import mock

import timeline
from harness.process_events import EXEC, EXIT, FORK, ProcessEvent

PROCESSES = {
    (10, "cmdline"): ["/bin/sh", "/usr/lib/ocf/resource.d/heartbeat/pgsql", "promote"],
    (10, "environ"): ["OCF_RESKEY_CRM_meta_on_node=node1"],
    (12, "cmdline"): ["/usr/bin/sleep", "1"],
    (20, "cmdline"): ["sleep", "9"],
}
EVENTS = [(EXEC, 1, 10, 0), (FORK, 1.25, 11, 10), (FORK, 1.25, 12, 11), (EXEC, 1.5, 12, 0),
          (EXEC, 2, 20, 0), (EXIT, 2.5, 12, 0), (EXIT, 3, 10, 0), (EXIT, 11, 20, 0)]


def recorded() -> list[timeline.Call]:
    recorder = timeline.Recorder()
    with mock.patch.object(timeline, "words", lambda pid, name: PROCESSES[pid, name]):
        for event in EVENTS:
            recorder.take(ProcessEvent(*event))
    return recorder.calls


class TimelineTest(unittest.TestCase):
    def test_a_call_has_the_sleeps_of_its_descendants_and_no_others(self) -> None:
        self.assertEqual(["  0.500  2.000  node1 pgsql promote", "  1.000  1.000      sleep 1"],
                         list(timeline.lines(recorded(), 0.5, 4)))

    def test_a_call_outside_the_outage_is_left_out(self) -> None:
        self.assertEqual([], list(timeline.lines(recorded(), 3.5, 4)))


if __name__ == "__main__":
    unittest.main()
