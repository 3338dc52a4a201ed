package io.systole.tools.why;

import com.google.common.base.Strings;
import io.systole.admin.status.ClusterStatus.Failure;
import io.systole.admin.why.Reasons;
import io.systole.admin.why.ScoreTable;
import io.systole.cib.values.Score;
import io.systole.tools.command.Terminal;
import io.systole.tools.status.ProblemText;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Optional;

/** Formats the result of {@code systole why} as text. */
final class WhyText {

  private static final int SCORE_WIDTH = 9;
  private static final String OUT = "out";

  private final Terminal terminal;
  private final StringBuilder text = new StringBuilder();

  WhyText(Terminal terminal) {
    this.terminal = terminal;
  }

  String write(Reasons explanation) {
    List<Failure> failures = explanation.failures();
    boolean first = true;
    for (String sentence : explanation.answer()) {
      line(first ? terminal.bold(sentence) : sentence);
      first = false;
    }
    new ProblemText(terminal).section(explanation.problems()).forEach(this::line);
    if (!failures.isEmpty()) {
      line("");
      line(terminal.bold("Failed operations:"));
      failures.forEach(failure -> line("  " + failure.text()));
    }
    explanation.scores().forEach(table -> table(table, explanation.node()));
    if (!explanation.elements().isEmpty()) {
      line("");
      line(terminal.bold("What decided, in the configuration:"));
      explanation.elements().forEach(this::element);
    }
    return text.toString();
  }

  private void line(String words) {
    text.append(words).append('\n');
  }

  private void table(ScoreTable table, Optional<String> on) {
    line("");
    line(terminal.bold("Scores of " + table.name() + ":"));
    int width = 0;
    for (ScoreTable.NodeScore row : table.nodes()) {
      width = Math.max(width, row.node().length());
    }
    for (ScoreTable.NodeScore row : table.nodes()) {
      if (on.isEmpty() || row.chosen() || row.node().equals(on.get())) {
        row(row, width);
      }
    }
  }

  private void row(ScoreTable.NodeScore row, int width) {
    String total = row.allowed() ? Score.text(row.total()) : OUT;
    String remark = remark(row);
    String head =
        "  "
            + Strings.padEnd(row.node(), width, ' ')
            + Strings.padStart(total, SCORE_WIDTH + 2, ' ');
    line(row.chosen() ? terminal.good(head + remark) : head + remark);
    for (ScoreTable.Part part : row.parts()) {
      String sign = part.score() > 0 ? "+" : "";
      String score = Strings.padStart(sign + Score.text(part.score()), SCORE_WIDTH + 2, ' ');
      String element = part.element().map(id -> "  (" + id + ")").orElse("");
      line("  " + " ".repeat(width) + score + "  " + part.reason() + element);
    }
  }

  private static String remark(ScoreTable.NodeScore row) {
    if (row.chosen()) {
      return "  <- chosen";
    }
    if (row.obstacle().isPresent()) {
      return "  the node " + row.obstacle().get();
    }
    return row.allowed() ? "" : "  no location constraint allows it, as the cluster asks for";
  }

  private void element(Element element) {
    Xml.writeIndented(element)
        .lines()
        .filter(each -> !each.startsWith("<?xml"))
        .forEach(each -> line("  " + each));
  }
}
