package io.systole.tools.cib;

import io.systole.admin.AdminException;
import io.systole.admin.actions.Revert;
import io.systole.admin.catalog.ConstraintAndOptionActions;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.tools.command.ActionSyntax;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.ClusterChangeCommand;
import io.systole.tools.command.Context;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole cib revert}: goes back to an earlier configuration. */
final class CibRevertCommand implements ClusterChangeCommand<Revert.Reverted> {

  @Override
  public Usage usage() {
    return ActionSyntax.usage(ConstraintAndOptionActions.REVERT)
        .description(
            "The configuration becomes what it was, as a change of its own: the version rises, and"
                + " the status and the values of agents stay.")
        .example("7", "makes entry 7 the configuration again")
        .example("7 --only", "takes back change 7, and keeps the later ones")
        .example("7 --dry-run", "shows the difference and the plan");
  }

  @Override
  public Action<Revert.Reverted> action(Context context, CommandLine line) throws AdminException {
    return ActionSyntax.action(ConstraintAndOptionActions.REVERT, context, line);
  }

  @Override
  public void print(Context context, CommandLine line, Revert.Reverted result) {
    context
        .terminal()
        .line(
            "version "
                + result.version()
                + (result.changed() ? "" : ": that is the configuration already"));
  }

  @Override
  public void printPreview(Context context, CommandLine line, Changes.Done<Revert.Reverted> done) {
    if (done.result().changed()) {
      context.terminal().line("would be version " + done.result().version());
      ChangeOutput.preview(context, done);
    } else {
      print(context, line, done.result());
    }
  }
}
