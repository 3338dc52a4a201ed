"""Tests how pytest runs a file of trials. They need Debian's pytest, as the lab does."""
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness.commands import TOP, Result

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
