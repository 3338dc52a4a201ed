package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.change.Action;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.apache.commons.cli.CommandLine;

/**
 * A command that is derived from the description of an action in {@code admin.catalog}.
 *
 * @param help adds the description and the examples
 * @param report makes the lines to print after the change, from the arguments and the result
 */
public record CatalogActionCommand<R>(
    ActionDescription<? extends Action<R>> described,
    UnaryOperator<Usage> help,
    BiFunction<List<String>, R, List<String>> report)
    implements ClusterChangeCommand<R> {

  @Override
  public Usage usage() {
    return help.apply(ActionSyntax.usage(described));
  }

  @Override
  public Action<R> action(Context context, CommandLine line) throws AdminException {
    return ActionSyntax.action(described, context, line);
  }

  @Override
  public void print(Context context, CommandLine line, R result) {
    report.apply(line.getArgList(), result).forEach(context.terminal()::line);
  }
}
