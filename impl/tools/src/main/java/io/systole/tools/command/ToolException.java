package io.systole.tools.command;

import com.google.common.base.Enums;
import io.systole.admin.AdminException;

/** Ends a command with a given exit status, and optionally with Pacemaker's error message. */
public final class ToolException extends AdminException {

  private static final long serialVersionUID = 1L;

  private final ExitCode code;
  private final boolean terse;

  /** Creates a failure. {@code remedy} is advice for the administrator, and may be empty. */
  public ToolException(ExitCode code, String problem, String remedy) {
    this(code, problem, remedy, false);
  }

  private ToolException(ExitCode code, String problem, String remedy, boolean terse) {
    super(Enums.getIfPresent(Kind.class, code.name()).or(Kind.ERROR), problem, remedy);
    this.terse = terse;
    this.code = code;
  }

  /**
   * Creates a failure with Pacemaker's exact error message, because scripts search for that text.
   *
   * @param detail an explanation, shown only on a terminal or with {@code --verbose}
   */
  public static ToolException terse(ExitCode code, String words, String detail) {
    return new ToolException(code, words, detail, true);
  }

  /** Rewords a failure with Pacemaker's message, and keeps the original as an explanation. */
  public static ToolException inWords(AdminException failure, String words) {
    return terse(
        ExitCode.of(failure), words, (failure.getMessage() + "\n  " + failure.remedy()).strip());
  }

  public static boolean isTerse(AdminException failure) {
    return failure instanceof ToolException own && own.terse;
  }

  ExitCode code() {
    return code;
  }

  /**
   * Creates the failure to report after an {@code OutOfMemoryError}. Creating the failure is safe,
   * because the JVM can free the objects of the aborted command.
   */
  public static ToolException outOfMemory() {
    long megabytes = Runtime.getRuntime().maxMemory() >> 20;
    return new ToolException(
        ExitCode.ERROR,
        "out of memory: " + megabytes + " MB are not enough for this input",
        "Give it more, for example with SYSTOLE_TOOL_OPTIONS=-Xmx" + 4 * megabytes + "m.");
  }
}
