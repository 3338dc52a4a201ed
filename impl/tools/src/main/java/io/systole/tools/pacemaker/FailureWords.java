package io.systole.tools.pacemaker;

import io.systole.tools.ToolException;

/** Pacemaker's words for what the CIB refuses. Scripts look for them. */
final class FailureWords {

  /** How most commands begin them. */
  static final String OPERATION = "Error performing operation: ";

  static final String NO_SUCH = "No such device or address";

  private FailureWords() {}

  /** A failure in these words, if there are some for it. */
  static ToolException of(String beginning, ToolException failure) {
    String words =
        switch (failure.code()) {
          case NO_SUCH -> NO_SUCH;
          case EXISTS -> "File exists";
          case OLD -> "Update was older than existing configuration";
          case NOT_ALLOWED -> "Permission denied";
          default -> "";
        };
    return words.isEmpty() || failure.isTerse() ? failure : failure.inWords(beginning + words);
  }

  static String forceIsNeeded(String endangered) {
    return "To prevent accidental destruction of the "
        + endangered
        + ", the --force flag is required in order to proceed.";
  }
}
