package io.systole.tools.pacemaker;

import io.systole.admin.AdminException;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;

/** Pacemaker's error messages for refused CIB requests. Scripts match these texts. */
public final class CibErrorMessages {

  /** The prefix of the error message in most commands. */
  public static final String OPERATION = "Error performing operation: ";

  static final String NO_SUCH = "No such device or address";

  private CibErrorMessages() {}

  /** Rewords a failure as {@code beginning} plus Pacemaker's error text, if there is one. */
  public static AdminException of(String beginning, AdminException failure) {
    String words =
        switch (ExitCode.of(failure)) {
          case NO_SUCH -> NO_SUCH;
          case EXISTS -> "File exists";
          case OLD -> "Update was older than existing configuration";
          case NOT_ALLOWED -> "Permission denied";
          default -> "";
        };
    return words.isEmpty() || ToolException.isTerse(failure)
        ? failure
        : ToolException.inWords(failure, beginning + words);
  }

  public static String forceIsNeeded(String endangered) {
    return "To prevent accidental destruction of the "
        + endangered
        + ", the --force flag is required in order to proceed.";
  }
}
