package io.systole.admin.metrics;

import com.google.common.base.Ascii;
import io.systole.admin.failover.Failover;
import io.systole.admin.problems.Problem;
import io.systole.admin.problems.StatusReport;

/** The metrics of the problems and of the failovers. */
final class ProblemMetrics {
  private ProblemMetrics() {}

  static void write(StatusReport report, SampleCollector out) {
    for (Problem one : report.problems()) {
      String[] labels = {
        "kind", Ascii.toLowerCase(one.kind().name()),
        "severity", Ascii.toLowerCase(one.severity().name()),
        "subject", one.subject(),
        "runbook", one.runbook().orElse("")
      };
      out.add("systole_problem", 1, labels);
      one.since()
          .ifPresent(since ->
              out.add(
                  "systole_problem_since_seconds", (double) since.time().getEpochSecond(), labels));
    }
    for (Failover one : report.failovers()) {
      String[] labels = {"resource", one.service()};
      out.flag("systole_failover_possible", one.isPossible(), labels);
      one.outage()
          .ifPresent(time -> {
            out.add("systole_failover_expected_seconds", time.millis() / 1e3, labels);
            out.add("systole_failover_unmeasured_steps", time.unmeasured().size(), labels);
          });
    }
  }
}
