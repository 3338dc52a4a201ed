"""Tests of the lists of expected differences from Pacemaker."""
import unittest
from pathlib import Path

import differences

LIST = """An introduction.

The first reason.
Its explanation.
  1-cold
    - Start a
    + Start b
  2-lost
    + Stop c
"""
AS_LISTED: dict[str, list[str]] = {
    "1-cold": ["- Start a", "+ Start b"], "2-lost": ["+ Stop c"], "3-cold": []}


class DifferencesTest(unittest.TestCase):
    def wrong(self, changes: dict[str, list[str]]) -> list[str]:
        return list(differences.objections(AS_LISTED | changes, differences.read(LIST)))

    def test_only_the_listed_difference_is_accepted(self) -> None:
        self.assertEqual([], self.wrong({}))
        self.assertEqual(["2-lost"], self.wrong({"2-lost": []}))
        for case, lines in (("3-cold", ["+ Stop c"]), ("2-lost", ["+ Stop d"]),
                            ("2-lost", ["+ Stop c", "+ Stop d"]), ("1-cold", ["- Start a"])):
            self.assertEqual([case], self.wrong({case: lines}))

    def test_writing_changes_only_the_listed_cases_that_ran(self) -> None:
        self.assertEqual(LIST.replace("Stop c", "Stop d"),
                         differences.rewritten(LIST, {"2-lost": ["+ Stop d"], "9-cold": ["+ x"]}))

    def test_a_case_has_one_reason(self) -> None:
        self.assertEqual("The first reason.", differences.read(LIST)["2-lost"].reason)
        self.assertRaises(ValueError, differences.read, f"{LIST}\nAnother.\n  1-cold\n")

    def test_each_case_of_the_real_lists_has_its_difference(self) -> None:
        for kind in ("command", "plan", "graph"):
            file = Path(differences.__file__).with_name(f"{kind}-differences.txt")
            listed = differences.read(file.read_text("utf-8"))
            self.assertTrue(listed)
            self.assertEqual([], [case for case, one in listed.items() if not one.lines])
