package io.systole.tools.command;

import io.systole.admin.AdminException;
import org.apache.commons.cli.CommandLine;

/** One command of the command line, such as {@code systole node standby}. */
public interface Command {

  Usage usage();

  /**
   * Runs the command.
   *
   * @return the exit status of a completed command; a failure is thrown instead
   */
  ExitCode run(Context context, CommandLine line) throws AdminException;
}
