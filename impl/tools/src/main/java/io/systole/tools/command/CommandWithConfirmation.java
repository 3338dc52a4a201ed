package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.change.Changes;
import java.time.Instant;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/**
 * A command whose action can do harm that no preview shows. It prints the preview and asks, unless
 * {@code --yes} is given.
 *
 * @param <R> the result of the action
 */
public interface CommandWithConfirmation<R> extends ClusterChangeCommand<R> {

  /** The confirmation prompt; empty if this command line needs no confirmation. */
  Optional<String> question(CommandLine line);

  @Override
  default ExitCode run(Context context, CommandLine line) throws AdminException {
    Optional<String> question = question(line);
    if (question.isPresent() && !line.hasOption(ChangeOutput.DRY_RUN) && !line.hasOption("yes")) {
      ChangeOutput.checkWait(context, line);
      Changes.preview(context, action(context, line), Instant.now())
          .preview()
          .ifPresent(preview -> preview.lines().forEach(context.terminal()::line));
      Confirmation.require(line, "go on", question.get(), "nothing was changed");
    }
    return ChangeOutput.run(this, context, line);
  }
}
