"""Tests ci/suites on a small checkout that has the layout of Pacemaker's tests."""
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from import_scheduler import GROUPS

SUITES = Path(__file__).resolve().parents[2] / "ci/suites"
FILES = {
    "cts-scheduler.in": f"""
TESTS = [SchedulerTestGroup([SchedulerTest("one", "the first", ["-t", "now"])])]
TESTS_64BIT = [SchedulerTestGroup([])] * {len(GROUPS) - 1}
def is_executable(): ...
""",
    "scheduler/xml/one.xml": "<cib/>",
    "cts-cli.in": """
import functools, os
data = os.path.join(os.path.dirname(__file__), "cli")
class Item:
    _env = _setup = _teardown = _stdin = _cib_gen = _validate_with = None
    _create = _create_empty = True
    expected_rc = 0
    def __init__(self, **fields): vars(self).update(fields)
class ShadowTestGroup(Item): ...
class AclTest(Item): ...
regression_classes = [lambda: Item(name="small", tests=[
    ShadowTestGroup(_setup=print, tests=[
        Item(desc="change", cmd="cibadmin -E", expected_rc=4, _stdin="text"),
        AclTest(desc="denied", cmd="cibadmin -R", _setup="edit", _env={"CIB_user": "joe"})]),
    Item(_cib_gen=functools.partial(print, f"{data}/in.xml"), tests=[
        Item(desc="read", cmd="crm_mon | cat")])])]
""",
    "cli/in.xml": "<cib/>",
    "cli/regression.small.exp": """=#=#=#= Begin test: change =#=#=#=
main \tdebug: only for the suite
refused
=#=#=#= Current cib after: change =#=#=#=
<cib/>
=#=#=#= End test: change - Denied (4) =#=#=#=
* Passed
=#=#=#= Begin test: denied =#=#=#=
=#=#=#= End test: denied - OK (0) =#=#=#=
=#=#=#= Begin test: read =#=#=#=
CTS_CLI_DATA/in.xml
=#=#=#= End test: read - OK (0) =#=#=#=
"""}


class SuitesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.suites = self.folder / "suites"
        for name, text in FILES.items():
            (self.folder / "cts" / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / "cts" / name).write_text(text)

    def imports(self) -> bool:
        return subprocess.run([SUITES, self.folder], capture_output=True, check=False,
                              env=os.environ | {"SYSTOLE_SUITES": str(self.suites)}).returncode == 0

    def test_both_suites_are_imported_once(self) -> None:
        self.assertTrue(self.imports())
        self.assertIn("one\tsimple\t-t now\tthe first\n",
                      (self.suites / "cts-scheduler/manifest.tsv").read_text())
        for name in ("cts-scheduler/xml/one.xml", "cts-cli/input/in.xml"):
            self.assertEqual("<cib/>", (self.suites / name).read_text())
        cases = map(json.loads, (self.suites / "cts-cli/small.jsonl").read_text().splitlines())
        self.assertEqual(
            [("change", 4, "refused", "<cib/>"), ("change", 0, "", None),
             (None, 0, "{data}/in.xml", None)],
            [(each["sequence"], each["status"], each["output"], each["cib_after"])
             for each in cases])
        self.assertFalse(self.imports())

    def test_a_failed_import_leaves_nothing(self) -> None:
        (self.folder / "cts/cli/regression.small.exp").write_text("")
        self.assertFalse(self.imports())
        self.assertEqual([], list(self.suites.iterdir()))


if __name__ == "__main__":
    unittest.main()
