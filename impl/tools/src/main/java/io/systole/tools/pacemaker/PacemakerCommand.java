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

  /** Checks option values early. A failure here is printed as text, even if XML is requested. */
  default void check(CommandLine line) throws AdminException {}

  ExitCode run(Context context, CommandLine line) throws AdminException;

  /**
   * Like {@code run}, for commands that repeat their command line in XML output.
   *
   * @param request the command line as it was given
   */
  default ExitCode answer(Context context, CommandLine line, String request) throws AdminException {
    return run(context, line);
  }
}
