package io.systole.tools.pacemaker;

import io.systole.admin.AdminException;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** A replacement for a Pacemaker command, with the options that existing scripts use. */
public interface PacemakerCommand {

  /** The program's name, such as {@code crm_mon}. */
  String name();

  String summary();

  Options options();

  /** Checks the options before the command runs. Errors are printed as text, never as XML. */
  default void check(CommandLine line) throws AdminException {}

  ExitCode run(Context context, CommandLine line) throws AdminException;

  /**
   * Runs the command. Override this method if the XML output must include the command line.
   *
   * @param request the command line as it was given
   */
  default ExitCode answer(Context context, CommandLine line, String request) throws AdminException {
    return run(context, line);
  }
}
