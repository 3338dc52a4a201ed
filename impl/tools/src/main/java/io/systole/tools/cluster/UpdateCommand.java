package io.systole.tools.cluster;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.scheduler.state.Node;
import io.systole.setup.nodes.NodePackage;
import io.systole.setup.nodes.RollingUpdate;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.LongOptions;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole cluster update}. */
final class UpdateCommand implements Command {

  @Override
  public Command.Usage usage() {
    return new Command.Usage(
        "cluster update",
        "",
        "Install a package on all nodes, one after the other",
        "Each node is drained, stopped, updated, started and put back into"
            + " service. The command stops at the first problem; run it again to"
            + " continue. It needs ssh to the other nodes as root.",
        ImmutableList.of(
            new Command.Example(
                "systole cluster update --with systole_0.2.0_amd64.deb", "updates the cluster")),
        new Options()
            .addOption(LongOptions.value("with", "PACKAGE", "The .deb or .rpm file."))
            .addOption(Procedures.timeout())
            .addOption(Procedures.dryRun())
            .addOption(LongOptions.flag("force", "Go on although a service has to pause.")));
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    NodePackage software = NodePackage.read(line.getOptionValue("with", ""));
    RollingUpdate update =
        new RollingUpdate(
            context, software, ChangeOutput.limit(context, line), line.hasOption("force"));
    if (Procedures.isDryRun(line)) {
      for (Node node : update.remaining()) {
        context.terminal().line(node.name() + ": drain, install, return");
        Procedures.printDrain(context, node.name());
      }
    } else {
      update.run(context.terminal()::line);
    }
    Procedures.conclude(
        context.terminal(), line, "all nodes have " + software.file().getFileName());
    return ExitCode.OK;
  }
}
