package io.systole.tools;

import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.edits.ConfigurationEdit;
import io.systole.admin.file.WantedConfiguration;
import io.systole.cib.CibVersion;
import org.apache.commons.cli.CommandLine;

/** A command whose action is an edit of the configuration. It may stand in a file for apply. */
public interface EditCommand extends ChangingCommand<CibVersion> {

  ConfigurationEdit edit(Context context, CommandLine line) throws AdminException;

  @Override
  default Action<CibVersion> action(Context context, CommandLine line) throws AdminException {
    return edit(context, line);
  }

  @Override
  default void print(Context context, CommandLine line, CibVersion version) throws AdminException {
    context.terminal().line("version " + version);
  }

  /** The edit of a command line in a file. */
  static WantedConfiguration.Parser parser(Context context) {
    CommandTable table = CommandTable.all();
    return words -> {
      if (words.isEmpty()) {
        throw AdminException.usage(
            "the command is missing", "See: systole export --output-as=commands");
      }
      CommandTable.Match match = table.match(words).orElseThrow(() -> table.unknown(words));
      if (!(match.command() instanceof EditCommand command)) {
        throw AdminException.usage(
            "'" + match.command().usage().words() + "' does not describe a configuration",
            "Use the commands that 'systole export --output-as=commands' prints.");
      }
      return command.edit(context, Systole.parse(command, match.rest()));
    };
  }
}
