package io.systole.tools.cib;

import io.systole.admin.AdminException;
import io.systole.admin.status.ConfigurationLog;
import io.systole.admin.status.ConfigurationLog.Revision;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import io.systole.xml.Xml;
import org.apache.commons.cli.CommandLine;

/** {@code systole cib show}: prints one earlier change of the configuration. */
public final class CibShowCommand implements ReadingCommand<Revision> {

  @Override
  public Usage usage() {
    return new Usage("cib show", "NUMBER", "Show what a change of the configuration was")
        .description("Prints the patchset that made the configuration of the one before.")
        .example("7", "prints what changed")
        .example("7 --whole", "prints the whole CIB as it then was")
        .flag("whole", "Print all of the configuration as it was.");
  }

  @Override
  public Class<Revision> result() {
    return Revision.class;
  }

  @Override
  public Revision ask(Context context, CommandLine line) throws AdminException {
    return ConfigurationLog.revision(context, context.oneArgument(line, "NUMBER"));
  }

  @Override
  public void print(Context context, CommandLine line, Revision result) {
    context
        .terminal()
        .document(Xml.writeIndented(line.hasOption("whole") ? result.cib() : result.patchset()));
  }
}
