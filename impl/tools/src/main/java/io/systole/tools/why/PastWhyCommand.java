package io.systole.tools.why;

import io.systole.admin.AdminException;
import io.systole.admin.past.PastReasons;
import io.systole.admin.snapshots.Source;
import io.systole.admin.timeline.EventTexts;
import io.systole.kernel.PlainText;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import io.systole.tools.report.PastTimeOptions;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole why RESOURCE --at TIME}: explains a placement at an earlier time. */
record PastWhyCommand(Usage usage) implements ReadingCommand<PastReasons> {

  @Override
  public Class<PastReasons> result() {
    return PastReasons.class;
  }

  @Override
  public PastReasons ask(Context context, CommandLine line) throws AdminException {
    Optional<String> onNode = WhyCommand.onNode(line);
    return PastReasons.of(
        PastTimeOptions.read(context, line), line.getArgList().getFirst(), onNode);
  }

  @Override
  public void print(Context context, CommandLine line, PastReasons past) {
    Terminal terminal = context.terminal();
    String name = PlainText.line(line.getArgList().getFirst());
    PastTimeOptions.printBasis(context, past.moment());
    past.then()
        .ifPresent(then -> {
          terminal.line("");
          terminal.out().print(new WhyText(terminal).write(then));
        });
    terminal.line("");
    past.decision()
        .ifPresentOrElse(
            decision -> print(terminal, name, decision),
            () -> terminal.line("No plan that was found decides on " + name + " until then."));
    if (past.plans().size() > 1) {
      terminal.line("");
      terminal.line(terminal.bold("The last plans for " + name + " until then:"));
      past.plans().forEach(plan -> print(terminal, plan));
    }
    past.next()
        .ifPresent(plan -> {
          terminal.line("");
          terminal.line(terminal.bold("The next plan for " + name + "; give its time to see why:"));
          print(terminal, plan);
        });
  }

  private static void print(Terminal terminal, String name, PastReasons.Decision decision) {
    String plan = PlainText.line(decision.plan().text());
    terminal.line(terminal.bold("The last decision on " + name + " is in " + plan + ":"));
    decision.plan().steps().forEach(step -> terminal.line("  " + PlainText.line(step)));
    decision.departure().forEach(sentence -> terminal.line(PlainText.line(sentence)));
    terminal.out().print(new WhyText(terminal).write(decision.reasons()));
  }

  private static void print(Terminal terminal, Source plan) {
    String time = EventTexts.TIME.format(plan.time());
    terminal.line("  " + time + " " + PlainText.line("DC " + plan.dc() + ": " + plan.stepsText()));
  }
}
