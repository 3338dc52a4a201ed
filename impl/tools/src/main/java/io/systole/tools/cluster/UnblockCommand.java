package io.systole.tools.cluster;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.setup.nodes.ForcedQuorum;
import io.systole.setup.nodes.NodeFilesAndUnits;
import io.systole.setup.nodes.SetupProcedure;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Confirmation;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole cluster unblock}: lets the cluster go on without the nodes that are off. */
final class UnblockCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage("cluster unblock", "", "Go on without the nodes that are off")
        .description(
            "For the survivors of a power cut or of a lost site. It asks whether all absent nodes"
                + " are really off, and confirms that to the cluster. Then it gives the running"
                + " nodes quorum, so that they run resources and take changes, and lets the store"
                + " go on. If an absent node still runs, services run twice. Changes that only the"
                + " absent nodes have can be set aside when they return.")
        .example("--dry-run", "prints the absent nodes and the steps")
        .example("", "asks, and goes on without them")
        .yes()
        .option(SetupStepPrinter.dryRun())
        .option(SetupStepPrinter.timeout());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    context.requireOwnCluster();
    String self = context.configuration().node().value();
    ForcedQuorum unblocking =
        new ForcedQuorum(
            context, NodeFilesAndUnits.from(self).of(self), ChangeOutput.limit(context, line));
    ImmutableList<String> absent = unblocking.absent();
    if (absent.isEmpty()) {
      context.terminal().line("All nodes run. Nothing was changed.");
      return ExitCode.OK;
    }
    String names = String.join(", ", absent);
    SetupProcedure procedure = unblocking.plan(absent);
    if (!SetupStepPrinter.isDryRun(line)) {
      Confirmation.require(
          line,
          "go on without " + names,
          "If a node still runs, data can be destroyed. Are these really off: " + names + "?",
          "nothing was changed");
    }
    SetupStepPrinter.follow(procedure, context.terminal(), line);
    SetupStepPrinter.conclude(
        context.terminal(), line, "The cluster goes on without " + names + ".");
    return ExitCode.OK;
  }
}
