"""Tests the manual that ci/manual.py lays out for a package."""
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

MANUAL = Path(__file__).resolve().parents[2] / "ci/manual.py"
CODE = re.compile(r"^```.*?^```|^ {4,}.*?$|`[^`\n]+`", re.MULTILINE | re.DOTALL)


class ManualTest(unittest.TestCase):
    def test_each_link_leads_to_a_file_of_the_package(self) -> None:
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name).resolve()
            subprocess.run([MANUAL, folder], check=True)
            targets = [(page, (page.parent / link).resolve())
                       for page in folder.rglob("*.md")
                       for link in re.findall(r"\]\(([^)\s#:]+)[)#]",
                                              CODE.sub("", page.read_text(encoding="utf-8")))]
            self.assertEqual([], [(page, target) for page, target in targets
                                  if not target.is_file() or folder not in target.parents])
            self.assertIn((folder / "README.md", folder / "sources/ARCHITECTURE.md"), targets)
            self.assertIn((folder / "CHANGELOG.md", folder / "operate/upgrade.md"), targets)
