package io.systole.tools.cib;

import io.systole.admin.AdminException;
import io.systole.admin.status.SetAside;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole cib dismiss}: ends the notice about a configuration that was set aside. */
final class DismissSetAsideCibCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage("cib dismiss", "", "Take a configuration that was set aside out of the status")
        .description("Prints the same difference as 'systole cib aside', and renames the file.")
        .example("", "dismisses the configuration that it prints")
        .flag(ChangeOutput.DRY_RUN, "Print the difference, and change nothing.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    SetAside aside = SetAside.of(context);
    ShowSetAsideCibCommand.printDifference(context.terminal(), aside);
    Optional<String> file =
        line.hasOption(ChangeOutput.DRY_RUN) ? Optional.empty() : aside.dismiss(context);
    context
        .terminal()
        .line(file.map(name -> "The file is now " + name + ".").orElse("Nothing was changed."));
    return ExitCode.OK;
  }
}
