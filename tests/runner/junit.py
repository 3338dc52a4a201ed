"""Sums up the XML reports of the Java tests."""
import re
import xml.etree.ElementTree as ET
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

REASON_LENGTH = 300
MESSAGE_LINES = 20
OWN_FRAMES = 6
DETAILED_FAILURES = 10


@dataclass
class JavaTests:
    passed: int = 0
    failed: int = 0
    skipped: int = 0
    seconds: dict[str, float] = field(default_factory=dict)  # per class
    failures: list[str] = field(default_factory=list)
    details: list[str] = field(default_factory=list)  # messages and stacks of the first failures
    modules: dict[str, "JavaTests"] = field(default_factory=dict)  # by the folder of the reports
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
        seconds = float(suite.get("time", "0").replace(",", ""))
        self.seconds[name] = self.seconds.get(name, 0) + seconds
        for test in suite.iter("testcase"):
            for failure in [*test.findall("failure"), *test.findall("error")][:1]:
                self.failures.append(f"{name}.{test.get('name')}: {reason(failure)}")
                if len(self.failures) <= DETAILED_FAILURES and failure.text:
                    self.details += [f"{name}.{test.get('name')}:", *details(failure.text)]
            for skip in test.findall("skipped"):
                self.skip_reasons[name, reason(skip)] += 1


def reason(outcome: ET.Element) -> str:
    """The first line of a skip or a failure. Some have no message, but only a stack trace."""
    text = (outcome.get("message") or outcome.text or "").strip().partition("\n")[0][:REASON_LENGTH]
    return re.sub(r"^(\S+Exception(: |$))?(Assumption failed: )?", "", text) or "no reason is given"


def details(trace: str) -> list[str]:
    """The messages of a stack trace, and its first frames in the project's code."""
    lines = [line.strip()[:REASON_LENGTH] for line in trace.splitlines() if line.strip()]
    messages = [line for line in lines if not line.startswith(("at ", "... "))]
    frames = [line for line in lines if line.startswith("at io.systole.")]
    return [f"  {line}" for line in messages[:MESSAGE_LINES] + frames[:OWN_FRAMES]]


def read_reports(folder: Path) -> JavaTests:
    tests = JavaTests()
    for file in sorted(folder.rglob("TEST-*.xml")):
        module = tests.modules.setdefault(file.parent.name.removeprefix("systole-"), JavaTests())
        try:
            suite = ET.parse(file).getroot()
            tests.add(suite)
            module.add(suite)
        except ET.ParseError as error:  # its JVM has ended while it wrote the report
            tests.failed += 1
            module.failed += 1
            tests.failures.append(f"{file.name}: {error}")
    return tests
