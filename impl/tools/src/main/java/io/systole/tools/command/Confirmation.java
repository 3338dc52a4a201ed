package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import java.io.Console;
import org.apache.commons.cli.CommandLine;

/** Asks the person at the terminal before a command goes on. */
public final class Confirmation {

  private Confirmation() {}

  /** Whether a person is at the terminal. */
  @SuppressWarnings("SystemConsoleNull") // as below
  public static boolean canAsk() {
    return System.console() != null;
  }

  /**
   * Throws an exception unless {@code --yes} is given or the user answers yes.
   *
   * @param deed the action for error messages, such as "restore the backup"
   * @param refusal the error message if the answer is no
   */
  @SuppressWarnings("SystemConsoleNull") // it is null again since Java 25 where there is none
  public static void require(CommandLine line, String deed, String question, String refusal)
      throws AdminException {
    if (line.hasOption("yes")) {
      return;
    }
    Console console = System.console();
    if (console == null) {
      throw AdminException.usage(
          "nobody can be asked whether to " + deed, "Add --yes in a script.");
    }
    String answer = console.readLine("%s [y/N] ", question);
    if (answer == null || !answer.strip().matches("(?i)y|yes")) {
      throw new AdminException(Kind.ERROR, refusal, "");
    }
  }
}
