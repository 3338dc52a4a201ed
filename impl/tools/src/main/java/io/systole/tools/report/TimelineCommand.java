package io.systole.tools.report;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.report.ClusterReport;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import org.apache.commons.cli.CommandLine;

/** {@code systole timeline}. */
public final class TimelineCommand implements Command {
  @Override
  public Command.Usage usage() {
    return new Command.Usage(
        "timeline",
        "",
        "Show what happened on all nodes, and why",
        "Shows changes of the configuration and of the membership, failures,"
            + " the coordinator's decisions with their reasons, fencing, starts and"
            + " stops. Times are in UTC. Other nodes are asked by ssh.",
        ImmutableList.of(
            new Command.Example("systole timeline --from 10min", "shows the last ten minutes")),
        ReportOptions.all("1h"));
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    ClusterReport.collect(context, ReportOptions.read(context, line, "1h"))
        .timeline()
        .lines()
        .forEach(context.terminal()::line);
    return ExitCode.OK;
  }
}
