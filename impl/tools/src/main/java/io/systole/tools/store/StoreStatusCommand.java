package io.systole.tools.store;

import io.systole.admin.AdminException;
import io.systole.admin.store.StoreReport;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole store status}: shows the store's replicas and the applications that use it. */
public final class StoreStatusCommand implements ReadingCommand<StoreReport> {
  @Override
  public Usage usage() {
    return new Usage("store status", "", "Show the replicas of the store and its users")
        .description(
            "Shows whether this node's replica serves, or why it waits. Each replica has its lag in"
                + " entries, its revision and its size. The largest applications and the shortest"
                + " leases follow. The status is 69 while this replica waits, or while its port is"
                + " closed.")
        .example("", "shows the store for applications");
  }

  @Override
  public Class<StoreReport> result() {
    return StoreReport.class;
  }

  @Override
  public StoreReport ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return StoreReport.of(context);
  }

  @Override
  public void print(Context context, CommandLine line, StoreReport report) {
    StoreText text = new StoreText(context.terminal());
    text.lines(report.status()).forEach(context.terminal()::line);
    text.members(report.status()).forEach(context.terminal()::line);
    report.usage().ifPresent(usage -> text.lines(usage).forEach(context.terminal()::line));
  }

  @Override
  public ExitCode exitCode(StoreReport report) {
    return report.status().waiting().isEmpty() && report.status().closedPort().isEmpty()
        ? ExitCode.OK
        : ExitCode.UNAVAILABLE;
  }
}
