package io.systole.tools.command;

import com.google.common.base.Enums;
import io.systole.admin.AdminException;

/** A failure of a command with any exit status, or with a message that scripts match. */
public final class ToolException extends AdminException {

  private static final long serialVersionUID = 1L;

  private final ExitCode code;
  private final boolean terse;

  /**
   * @param remedy a sentence for the administrator, or the empty string
   */
  public ToolException(ExitCode code, String problem, String remedy) {
    this(code, problem, remedy, false);
  }

  private ToolException(ExitCode code, String problem, String remedy, boolean terse) {
    super(Enums.getIfPresent(Kind.class, code.name()).or(Kind.ERROR), problem, remedy);
    this.terse = terse;
    this.code = code;
  }

  /**
   * A failure whose message equals Pacemaker's, because scripts match it.
   *
   * @param detail an explanation, shown only on a terminal or with {@code --verbose}
   */
  public static ToolException terse(ExitCode code, String words, String detail) {
    return new ToolException(code, words, detail, true);
  }

  /** Gives a failure Pacemaker's message. The original message becomes the detail. */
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
   * The failure to report after a command was aborted by an {@code OutOfMemoryError}. The abort has
   * freed enough memory for the report.
   */
  public static ToolException outOfMemory() {
    long megabytes = Runtime.getRuntime().maxMemory() >> 20;
    return new ToolException(
        ExitCode.ERROR,
        "out of memory: " + megabytes + " MB are not enough for this input",
        "Give it more, for example with SYSTOLE_TOOL_OPTIONS=-Xmx" + 4 * megabytes + "m.");
  }
}
