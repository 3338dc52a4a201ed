package io.systole.kernel;

/**
 * The exit codes of resource agents, which the CIB stores as {@code rc-code}. They are numbers and
 * not an enum, because an agent may return any other code too.
 *
 * <p>Source: OCF Resource Agent API 1.1, section "Exit status codes"; 190 and 191 from the chapter
 * "OCF Resource Agents" of Pacemaker's administration guide.
 */
public final class OcfResult {

  public static final int OK = 0;
  public static final int ERROR = 1;
  public static final int INVALID_PARAMETER = 2;
  public static final int UNIMPLEMENTED = 3;
  public static final int INSUFFICIENT_PRIVILEGES = 4;
  public static final int NOT_INSTALLED = 5;
  public static final int NOT_CONFIGURED = 6;
  public static final int NOT_RUNNING = 7;
  public static final int PROMOTED = 8;
  public static final int PROMOTED_FAILED = 9;

  /** The resource runs, but may fail soon. */
  public static final int DEGRADED = 190;

  /** The resource is promoted, but may fail soon. */
  public static final int DEGRADED_PROMOTED = 191;

  /** The code of an operation that has no result yet. No agent returns it. */
  public static final int PENDING = 193;

  private OcfResult() {}

  /** Maps a degraded result to its healthy form, and returns any other code unchanged. */
  public static int withoutDegradation(int code) {
    return switch (code) {
      case DEGRADED -> OK;
      case DEGRADED_PROMOTED -> PROMOTED;
      default -> code;
    };
  }
}
