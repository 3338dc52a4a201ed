package io.systole.tools.pacemaker;

import io.systole.admin.AdminException;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;

/** Pacemaker's words for what the CIB refuses. Scripts look for them. */
public final class FailureTexts {

  /** How most commands begin them. */
  public static final String OPERATION = "Error performing operation: ";

  static final String NO_SUCH = "No such device or address";

  private FailureTexts() {}

  /** A failure in these words, if there are some for it. */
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
