package io.systole.tools.cib;

import io.systole.admin.AdminException;
import io.systole.admin.status.SetAside;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole cib aside}: shows a configuration that was dropped when partitions merged. */
final class ShowSetAsideCibCommand implements ReadingCommand<SetAside> {

  @Override
  public Usage usage() {
    return new Usage("cib aside", "", "Show a configuration that this node has set aside")
        .description(
            "If two parts of the cluster have both taken changes, one configuration wins when they"
                + " meet. The nodes of the other part keep theirs in a file. Lines with + are only"
                + " in that file, and lines with - only in the cluster.")
        .example("", "prints the difference");
  }

  @Override
  public Class<SetAside> result() {
    return SetAside.class;
  }

  @Override
  public SetAside ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return SetAside.of(context);
  }

  @Override
  public void print(Context context, CommandLine line, SetAside aside) {
    printDifference(context.terminal(), aside);
    aside
        .file()
        .ifPresent(_ ->
            context
                .terminal()
                .line("Repeat the changes that you need. Then run: systole cib dismiss"));
  }

  static void printDifference(Terminal terminal, SetAside aside) {
    if (aside.file().isEmpty()) {
      terminal.line("This node has no configuration set aside.");
      return;
    }
    terminal.line(
        aside.file().get()
            + (aside.count() > 1 ? " (1 of " + aside.count() + ")" : "")
            + (aside.difference().isEmpty()
                ? " equals the cluster's configuration."
                : " differs from the cluster's configuration:"));
    aside.difference().lines().forEach(terminal::line);
  }
}
