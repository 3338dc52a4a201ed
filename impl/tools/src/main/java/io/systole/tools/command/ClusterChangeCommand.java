package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import org.apache.commons.cli.CommandLine;

/**
 * A command that performs one action. It gets the options {@code --dry-run}, {@code --wait} and
 * {@code --timeout}, and reports the running services that the action interrupts.
 *
 * @param <R> the result of the action
 */
public interface ClusterChangeCommand<R> extends Command {

  Action<R> action(Context context, CommandLine line) throws AdminException;

  /** Prints the result of the real change. */
  void print(Context context, CommandLine line, R result) throws AdminException;

  /** Prints the result of {@code --dry-run}. */
  default void printPreview(Context context, CommandLine line, Changes.Done<R> done)
      throws AdminException {
    ChangeOutput.preview(context, done);
  }

  @Override
  default ExitCode run(Context context, CommandLine line) throws AdminException {
    return ChangeOutput.run(this, context, line);
  }
}
