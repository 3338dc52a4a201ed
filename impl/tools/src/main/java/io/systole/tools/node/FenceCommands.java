package io.systole.tools.node;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.ActionArguments;
import io.systole.admin.catalog.ResourceAndNodeActions;
import io.systole.admin.change.Action;
import io.systole.admin.nodes.NodeFencing;
import io.systole.tools.command.ActionSyntax;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.CommandWithConfirmation;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole fence}: fences a node by hand. */
public final class FenceCommands {

  private FenceCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(new Fence(), new Confirm(), new FenceTestCommand());
  }

  private static final class Fence implements Command {
    @Override
    public Usage usage() {
      return ActionSyntax.usage(ResourceAndNodeActions.FENCE, ResourceAndNodeActions.FENCE_ACTION)
          .description(
              "The fencers of the cluster agree who does it. The command ends with the result; what"
                  + " ran on the node is recovered elsewhere.")
          .example("node3", "reboots node3")
          .example("node3 --action off", "powers node3 off")
          .flag(ChangeOutput.DRY_RUN, ChangeOutput.dryRunOption().getDescription())
          .value(
              't',
              "timeout",
              "SECONDS",
              "How long it may take (default " + ResourceAndNodeActions.FENCING.toSeconds() + ").");
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      ActionArguments values = ActionSyntax.values(ResourceAndNodeActions.FENCE, context, line);
      if (line.hasOption(ChangeOutput.DRY_RUN)) {
        return ChangeOutput.preview(context, ResourceAndNodeActions.FENCE.maker().make(values));
      }
      // Fence directly, since a fencing must not wait for a preview of the plan.
      String target = values.one(ResourceAndNodeActions.NODE);
      String action = values.one(ResourceAndNodeActions.FENCE_ACTION);
      Duration timeout = context.seconds(line, "timeout", ResourceAndNodeActions.FENCING);
      Element fenced = NodeFencing.fence(context, NodeFencing.request(target, action, timeout));
      context
          .terminal()
          .line(action + " of " + target + " by " + fenced.attribute("executor", "?") + ": ok");
      return ExitCode.OK;
    }
  }

  private static final class Confirm implements CommandWithConfirmation<String> {

    @Override
    public Usage usage() {
      return ActionSyntax.usage(ResourceAndNodeActions.FENCE_CONFIRM)
          .description(
              "Use it when no fence device can reach a lost node. Cut the node's power"
                  + " first. The cluster takes your word as a finished fencing, and starts"
                  + " the node's services elsewhere. If the node still runs, they run twice,"
                  + " which can destroy their data. It gives no quorum; see 'systole cluster"
                  + " unblock'.")
          .example("node3", "shows what will start, and asks")
          .yes();
    }

    @Override
    public Optional<String> question(CommandLine line) {
      return Optional.of(
          "Have you seen that " + String.join(" ", line.getArgList()) + " is without power?");
    }

    @Override
    public Action<String> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(ResourceAndNodeActions.FENCE_CONFIRM, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, String node) {
      context.terminal().line(node + " counts as off");
    }
  }
}
