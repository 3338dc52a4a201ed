package io.systole.tools.node;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibFragments;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.nodes.NodeFencing;
import io.systole.tools.ChangeOutput;
import io.systole.tools.Command;
import io.systole.tools.Command.Example;
import io.systole.tools.Command.Usage;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.xml.Element;
import java.time.Duration;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** {@code systole fence}: fences a node by hand. */
public final class FenceCommands {

  private static final ImmutableSet<String> ACTIONS = ImmutableSet.of("reboot", "off", "on");
  private static final int DEFAULT_TIMEOUT_SECONDS = 60;

  private FenceCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(new Fence(), new FenceTestCommand());
  }

  private static final class Fence implements Command {
    @Override
    public Usage usage() {
      return new Usage(
          "fence",
          "NODE",
          "Power a node off and on again by its fence device",
          "The fencers of the cluster agree who does it. The command ends with the result; what"
              + " ran on the node is recovered elsewhere.",
          ImmutableList.of(
              new Example("systole fence node3", "reboots node3"),
              new Example("systole fence node3 --action off", "powers node3 off")),
          new Options()
              .addOption(ChangeOutput.dryRunOption())
              .addOption(
                  Option.builder("a")
                      .longOpt("action")
                      .hasArg()
                      .argName("ACTION")
                      .desc("reboot (the default), off or on")
                      .get())
              .addOption(
                  Option.builder("t")
                      .longOpt("timeout")
                      .hasArg()
                      .argName("SECONDS")
                      .desc("How long it may take (default " + DEFAULT_TIMEOUT_SECONDS + ").")
                      .get()));
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      String target = context.oneArgument(line, "NODE");
      String action = line.getOptionValue("action", "reboot");
      if (!ACTIONS.contains(action)) {
        throw AdminException.usage(
            "there is no fence action '" + action + "'", "There are: reboot, off, on.");
      }
      Duration timeout =
          context.seconds(line, "timeout", Duration.ofSeconds(DEFAULT_TIMEOUT_SECONDS));
      if (line.hasOption(ChangeOutput.DRY_RUN)) {
        return ChangeOutput.preview(
            context,
            action.equals("on")
                ? on -> CibFragments.knownNode(on.cib(), target)
                : NodeActions.asIfFenced(target));
      }
      Element fenced = NodeFencing.fence(context, NodeFencing.request(target, action, timeout));
      context
          .terminal()
          .line(action + " of " + target + " by " + fenced.attribute("executor", "?") + ": ok");
      return ExitCode.OK;
    }
  }
}
