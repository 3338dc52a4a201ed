package io.systole.tools.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.past.PastStatus;
import io.systole.admin.snapshots.Source;
import io.systole.kernel.PlainText;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import io.systole.tools.report.PastTimeOptions;
import java.time.ZoneId;
import org.apache.commons.cli.CommandLine;

/** {@code systole status --at TIME}: shows the cluster's status at an earlier time. */
record PastStatusCommand(Usage usage) implements ReadingCommand<PastStatus> {

  @Override
  public Class<PastStatus> result() {
    return PastStatus.class;
  }

  @Override
  public ImmutableList<String> formats() {
    return ImmutableList.of("text");
  }

  @Override
  public PastStatus ask(Context context, CommandLine line) throws AdminException {
    return PastStatus.of(PastTimeOptions.read(context, line));
  }

  @Override
  public void print(Context context, CommandLine line, PastStatus past) {
    Terminal terminal = context.terminal();
    PastTimeOptions.printBasis(context, past.moment());
    terminal.line("");
    StatusReportText.lines(past.status(), terminal, ZoneId.systemDefault()).forEach(terminal::line);
    Source source = past.moment().source();
    if (!source.steps().isEmpty()) {
      terminal.line("");
      terminal.line(terminal.bold("Planned then"));
      source.steps().forEach(step -> terminal.line("  " + PlainText.line(step)));
      if (source.otherSteps() > 0) {
        terminal.line("  and " + source.otherSteps() + " more");
      }
    }
  }
}
