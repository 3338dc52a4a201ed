package io.systole.tools.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.status.FenceHistory;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import java.util.Locale;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole fence-history}: one line per fencing operation. */
public final class FenceHistoryCommand implements ReadingCommand<FenceHistory> {

  @Override
  public Usage usage() {
    return new Usage(
        "fence-history",
        "",
        "List the fencing operations that the cluster remembers",
        "",
        ImmutableList.of(new Example("systole fence-history", "prints one line per operation")),
        new Options());
  }

  @Override
  public Class<FenceHistory> result() {
    return FenceHistory.class;
  }

  @Override
  public FenceHistory ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return FenceHistory.of(context.cluster());
  }

  @Override
  public void print(Context context, CommandLine line, FenceHistory result) {
    for (FenceHistory.Fencing one : result.fencings()) {
      String status = one.status().name().toLowerCase(Locale.ROOT);
      String executor = one.executor().orElse("-");
      context
          .terminal()
          .line(String.join("\t", one.target(), one.action(), status, executor, one.reason()));
    }
  }
}
