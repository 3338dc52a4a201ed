"""Sums up the XML reports of the Java tests."""
import re
import xml.etree.ElementTree as ET
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

REASON_LENGTH = 300


@dataclass
class JavaTests:
    passed: int = 0
    failed: int = 0
    skipped: int = 0
    seconds: Counter[str] = field(default_factory=Counter)  # milliseconds are dropped
    failures: list[str] = field(default_factory=list)
    skip_reasons: Counter[tuple[str, str]] = field(default_factory=Counter)  # class and reason

    def figures(self) -> str:
        return f"{self.passed} passed, {self.failed} failed, {self.skipped} skipped"

    def add(self, suite: ET.Element) -> None:
        tests, failures, errors, skipped = (
            int(suite.get(name, 0)) for name in ("tests", "failures", "errors", "skipped"))
        self.passed += tests - failures - errors - skipped
        self.failed += failures + errors
        self.skipped += skipped
        name = suite.get("name", "").rpartition(".")[2]
        self.seconds[name] += round(float(suite.get("time", "0").replace(",", "")))
        for test in suite.iter("testcase"):
            for failure in [*test.findall("failure"), *test.findall("error")][:1]:
                self.failures.append(f"{name}.{test.get('name')}: {reason(failure)}")
            for skip in test.findall("skipped"):
                self.skip_reasons[name, reason(skip)] += 1


def reason(outcome: ET.Element) -> str:
    """The first line of a skip or a failure. Some have no message, but only a stack trace."""
    text = (outcome.get("message") or outcome.text or "").strip().partition("\n")[0][:REASON_LENGTH]
    return re.sub(r"^(\S+Exception(: |$))?(Assumption failed: )?", "", text) or "no reason is given"


def read_reports(folder: Path) -> JavaTests:
    tests = JavaTests()
    for file in sorted(folder.rglob("TEST-*.xml")):
        try:
            tests.add(ET.parse(file).getroot())
        except ET.ParseError as error:  # its JVM has ended while it wrote the report
            tests.failed += 1
            tests.failures.append(f"{file.name}: {error}")
    return tests
