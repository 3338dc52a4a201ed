package io.systole.tools;

/** Ends a command with a message that names the thing, the value and what to do. */
public final class ToolException extends Exception {

  private static final long serialVersionUID = 1L;

  private final ExitCode code;
  private final String remedy;
  private final boolean terse;

  /**
   * @param remedy what the administrator can do, or the empty string
   */
  public ToolException(ExitCode code, String problem, String remedy) {
    this(code, problem, remedy, false);
  }

  private ToolException(ExitCode code, String problem, String remedy, boolean terse) {
    super(problem);
    this.terse = terse;
    this.code = code;
    this.remedy = remedy;
  }

  public static ToolException usage(String problem, String remedy) {
    return new ToolException(ExitCode.USAGE, problem, remedy);
  }

  /**
   * A failure whose words scripts compare with Pacemaker's.
   *
   * @param detail shown only on a terminal, or with {@code --verbose}
   */
  public static ToolException terse(ExitCode code, String words, String detail) {
    return new ToolException(code, words, detail, true);
  }

  /** This failure in Pacemaker's words, with ours as the detail. */
  public ToolException inWords(String words) {
    return terse(code, words, (getMessage() + "\n  " + remedy).strip());
  }

  public boolean isTerse() {
    return terse;
  }

  public ExitCode code() {
    return code;
  }

  public String remedy() {
    return remedy;
  }

  /** The command needs more heap than it has. Its work is dropped, so there is room to say so. */
  public static ToolException outOfMemory() {
    long megabytes = Runtime.getRuntime().maxMemory() >> 20;
    return new ToolException(
        ExitCode.ERROR,
        "out of memory: " + megabytes + " MB are not enough for this input",
        "Give it more, for example with SYSTOLE_TOOL_OPTIONS=-Xmx" + 4 * megabytes + "m.");
  }
}
