package io.systole.tools.command;

import io.systole.admin.AdminException;
import org.apache.commons.cli.CommandLine;

/** One command of the command line, such as {@code systole node standby}. */
public interface Command {

  Usage usage();

  /**
   * Runs it.
   *
   * @return the exit status where the command did what it was asked; failures are thrown
   */
  ExitCode run(Context context, CommandLine line) throws AdminException;
}
