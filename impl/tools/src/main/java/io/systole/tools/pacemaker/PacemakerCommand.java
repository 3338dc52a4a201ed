package io.systole.tools.pacemaker;

import io.systole.admin.AdminException;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** A command of Pacemaker, with the options that its scripts rely on. */
public interface PacemakerCommand {

  /** The program's name, such as {@code crm_mon}. */
  String name();

  String summary();

  Options options();

  /** Checks the options before the command runs. A failure is always printed as text, not XML. */
  default void check(CommandLine line) throws AdminException {}

  ExitCode run(Context context, CommandLine line) throws AdminException;

  /**
   * Runs the command. A command overrides this if its XML output quotes the command line.
   *
   * @param request the command line as it was given
   */
  default ExitCode answer(Context context, CommandLine line, String request) throws AdminException {
    return run(context, line);
  }
}
