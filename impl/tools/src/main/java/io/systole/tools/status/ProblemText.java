package io.systole.tools.status;

import io.systole.admin.problems.Problem;
import io.systole.kernel.PlainText;
import io.systole.tools.command.Terminal;
import java.util.ArrayList;
import java.util.List;

/** Formats the cluster's problems as text. */
public record ProblemText(Terminal terminal) {
  /** The most problems that are shown with details. The rest show only a headline. */
  private static final int MAX_DETAILED = 10;

  private static final String INDENT = "      ";

  /** Formats the section "Needs attention", without the problems that other sections show. */
  public List<String> section(List<Problem> all) {
    List<Problem> problems = all.stream().filter(ProblemText::hasNoSection).toList();
    if (problems.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("", terminal.bold("Needs attention")));
    for (int at = 0; at < problems.size(); at++) {
      Problem one = problems.get(at);
      String headline = "! " + one.headline();
      lines.add(
          "  " + (one.severity() == Problem.Severity.CRITICAL ? terminal.bad(headline) : headline));
      if (at < MAX_DETAILED) {
        one.details().forEach(line -> lines.add(INDENT + line));
        one.runbook().ifPresent(text -> lines.add(INDENT + "Runbook: " + PlainText.line(text)));
      }
    }
    return List.copyOf(lines);
  }

  private static boolean hasNoSection(Problem problem) {
    return problem.severity() != Problem.Severity.NOTICE
        || problem.kind() == Problem.Kind.TOLERATED
        || problem.kind() == Problem.Kind.PAUSED;
  }
}
