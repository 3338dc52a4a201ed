"""The twin's list of differences: its format, and that an entry accepts no more than its reason."""
import unittest

from twin.accepted import LIST, VERSIONS, entries, parse
from twin.comparison import ABSENT, Difference, unlisted
from twin.configurations import part
from twin.consequences import tied_to
from twin.scenario import Scenario

SCENARIO = Scenario(0, "ab", "ab", False, [
    part("resources", "<group id='web'><primitive id='disk'/><primitive id='app'/></group>"
                      "<clone id='db-clone'><primitive id='db'/></clone><primitive id='solo'/>"),
    part("constraints", "<rsc_order first='db-clone' then='web'/>"
                        "<rsc_colocation rsc='vm' with-rsc='solo'/>")])
Values = tuple[str, str, str]  # a name, Systole's value and Pacemaker's


def refused(kind: str, *seen: Values, version: str = "3.0") -> list[str]:
    differences = [Difference(1, kind, *each) for each in sorted(seen)]
    return [each.name for each in unlisted(differences, [], SCENARIO, version)[0]]


class FormatTest(unittest.TestCase):
    def test_each_entry_is_for_a_known_version(self) -> None:
        self.assertEqual({entry.name for entry in parse(LIST.read_text(encoding="utf-8"))},
                         {entry.name for version in VERSIONS for entry in entries(version)})
        self.assertRaises(ValueError, entries, "3.1")

    def test_an_incomplete_entry_is_refused(self) -> None:
        right = "[one] Pacemaker 3.0\nx\n    Why."
        self.assertEqual(["Why."], [entry.reason for entry in parse(f"# Text.\n\n{right}\n")])
        for text in ("x\n    Why.", right.replace("3.0", "3"), right.replace(" 3.0", ""),
                     right.replace("\nx", ""), right.replace("\n    Why.", ""), f"{right}\ny",
                     right.replace("x", "cause: x"), f"{right}\n\n{right}"):
            with self.subTest(text):
                self.assertRaises(ValueError, parse, text)

    def test_each_expression_names_its_subject_and_both_values(self) -> None:
        for entry in parse(LIST.read_text(encoding="utf-8")):
            for pattern in (each.pattern for each in entry.patterns):
                with self.subTest(entry.name):
                    self.assertRegex(pattern, r": \S.*: Systole <.*, Pacemaker <")
                    self.assertNotRegex(pattern, r"(?<!\\)\.[*+]")


class WidthTest(unittest.TestCase):
    def test_an_entry_holds_only_for_its_versions(self) -> None:
        seen = [("state of solo on a", ABSENT, "started"), ("state of vm on a", "started", ABSENT)]
        self.assertEqual([], refused("move", *seen, version="2.1"))
        self.assertEqual([name for name, *_ in seen], refused("move", *seen))

    def test_a_cause_covers_only_the_operations_of_tied_resources(self) -> None:
        cause = ("calls of db on a", "reload-agent=0", "stop=0 start=0")
        tied = [("calls of app on a", ABSENT, "stop=0 start=0"),
                ("alert resource a disk stop 0 0 0", ABSENT, "sent")]
        others = [("calls of solo on a", "stop=0", ABSENT), ("fenced", "a", ""),
                  ("configuration resources/db@type", "x", "y"), ("quorum", "False", "True"),
                  ("environment of db stop on a: OCF_ROOT", ABSENT, "/usr/lib/ocf"),
                  ("status of [a] pcs resource update db", "1", "0")]
        self.assertEqual(sorted(name for name, *_ in others),
                         refused("change (reprobed)", cause, *tied, *others))
        self.assertEqual({"vm", "solo"}, tied_to("vm", SCENARIO))

    def test_a_cause_can_require_a_difference_of_its_own_entry(self) -> None:
        moved = ("state of solo on a", "started", ABSENT)
        refusal = ("status of [a] pcs resource move solo a", "0", "1")
        self.assertEqual([], refused("move (changed-solo)", moved, refusal))
        self.assertEqual([moved[0]], refused("move (changed-solo)", moved))
        self.assertEqual([moved[0], refusal[0]], refused("move", moved, refusal))

    def test_what_no_reason_explains_is_refused(self) -> None:
        stop = "environment of solo stop on a: OCF_RESKEY_"
        for kind, *seen in (
                ("create (bare-corosync)", "state of db on a", "started", ABSENT),
                ("clean-up (bare-corosync)", "status of [a] crm_verify -L", "0", "1"),
                ("move", f"{stop}level", "2", "1"),
                ("move (reloaded-db)", f"{stop}level", "2", "1"),
                ("move", f"{stop}token", "sesame", "lrm://"),
                ("move", f"{stop}crm_feature_set", "3.0.0", "3.20.0"),
                ("move", "environment of vm stop on a: OCF_RESKEY_port", "2", "80"),
                ("delete", "attribute fail-count-db#start_0 of a", ABSENT, "1"),
                ("fence", "environment of alert fencing a: CRM_alert_task", ABSENT,
                 "st_notify_fence"),
                ("fence", "environment of alert fencing a: CRM_alert_desc", ABSENT,
                 "Operation reboot of a by b")):
            with self.subTest(seen):
                self.assertEqual(seen[:1], refused(kind, (seen[0], seen[1], seen[2])))
