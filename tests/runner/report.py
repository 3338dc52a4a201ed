"""The end of a run's output: times, failures, everything that was skipped, and the verdict."""
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from runner.junit import JavaTests
from runner.stages import Result, Status


def clock(seconds: float) -> str:
    return "{}:{:02}".format(*divmod(round(seconds), 60))


@dataclass(frozen=True)
class Report:
    results: Sequence[Result]
    tests: JavaTests
    seconds: float
    may_skip: bool = True  # otherwise a skipped check fails the run

    def failed_stages(self) -> list[str]:
        return [result.name for result in self.results if result.status == Status.FAILED]

    def passed(self) -> bool:
        return not self.failed_stages() and not self.tests.failed and (
            self.may_skip or self.is_complete())

    def is_complete(self) -> bool:
        return not self.omissions() and not self.tests.skipped

    def omissions(self) -> list[str]:
        lines = [f"{result.name}: {text}" for result in self.results for text in result.omissions]
        return lines + [f"{name} ({count} {'test' if count == 1 else 'tests'}): {reason}"
                        for (name, reason), count in self.tests.skip_reasons.items()]

    def failures(self) -> list[str]:
        return [*(f"{result.name}: {line}" for result in self.results for line in result.evidence),
                *self.tests.details, *self.tests.failures]

    def verdict(self) -> str:
        if self.failed_stages() or self.tests.failed:
            return f"FAILED: {', '.join(self.failed_stages()) or 'Java tests'}"
        if self.is_complete():
            return "all checks passed"
        if self.may_skip:
            return "the checks that ran have passed; those of the list above did not run"
        return "FAILED: a quick test was skipped; it needs the tag slow or lab"

    def slowest_classes(self) -> Iterator[str]:
        times = sorted(self.tests.seconds.items(), key=lambda each: -each[1])
        return (f"{clock(seconds):>6}  {name}" for name, seconds in times)

    def lines(self) -> Iterator[str]:
        if self.tests.modules:
            yield "\nmodules, with the time of their tests:"
        for name, tests in self.tests.modules.items():
            yield f"  {clock(sum(tests.seconds.values())):>6}  {name:20} {tests.figures()}"
        yield "\nstages, with their time and their processor time:"
        for result in self.results:
            yield (f"  {clock(result.seconds):>6} {clock(result.processor_seconds):>6}"
                   f"  {result.name:18} {result.status.value}")
        for title, items in (("skipped", self.omissions()),
                             ("failures", self.failures())):
            if items:
                yield f"\n{title}:"
            yield from (f"  {item}" for item in items)
        work = clock(sum(result.processor_seconds for result in self.results))
        yield f"\n{self.verdict()} ({clock(self.seconds)}, and {work} of processor time)"
        if self.tests.seconds:
            yield self.tests.figures()
