package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.edits.ConfigurationEdit;
import org.apache.commons.cli.CommandLine;

/** A command that changes the configuration by one edit, and prints the new CIB version. */
public record SimpleEditCommand(Usage usage, Reader reader) implements EditCommand {

  @FunctionalInterface
  public interface Reader {
    ConfigurationEdit read(Arguments arguments) throws AdminException;
  }

  @Override
  public ConfigurationEdit edit(Context context, CommandLine line) throws AdminException {
    return reader.read(new Arguments(usage, line));
  }
}
