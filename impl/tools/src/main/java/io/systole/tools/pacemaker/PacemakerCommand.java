package io.systole.tools.pacemaker;

import io.systole.admin.AdminException;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** A command of Pacemaker, with the options that its scripts rely on. */
public interface PacemakerCommand {

  /** As in {@code crm_mon}. */
  String name();

  String summary();

  Options options();

  /** Refuses values of options before the form of the output is chosen. */
  default void check(CommandLine line) throws AdminException {}

  ExitCode run(Context context, CommandLine line) throws AdminException;

  /**
   * The same for commands that write for programs what they were asked.
   *
   * @param request the command line as it was given
   */
  default ExitCode answer(Context context, CommandLine line, String request) throws AdminException {
    return run(context, line);
  }
}
