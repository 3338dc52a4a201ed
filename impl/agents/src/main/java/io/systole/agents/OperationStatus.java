package io.systole.agents;

/** The execution status of an operation, the CIB's {@code op-status}. The exit code is separate. */
public enum OperationStatus {
  PENDING(-1, "pending"),

  /** The agent ended by itself. Its exit code is the result. */
  DONE(0, "complete"),
  CANCELLED(1, "cancelled"),
  TIMEOUT(2, "timed out"),
  NOT_SUPPORTED(3, "not supported"),

  /** The operation could not be carried out. Another try may succeed. */
  ERROR(4, "error"),

  /** The operation cannot succeed on this node. */
  ERROR_HARD(5, "hard error"),

  /** The operation cannot succeed on any node. */
  ERROR_FATAL(6, "fatal error"),

  /** The agent, or the software that it manages, is not installed on this node. */
  NOT_INSTALLED(7, "not installed"),
  NOT_CONNECTED(8, "no executor"),
  INVALID(9, "invalid"),
  NO_FENCE_DEVICE(10, "no fence device"),
  NO_SECRETS(11, "no secrets");

  private final int code;
  private final String meaning;

  OperationStatus(int code, String meaning) {
    this.code = code;
    this.meaning = meaning;
  }

  /** The number in the CIB. */
  public int code() {
    return code;
  }

  /** A short description, such as "timed out". */
  public String meaning() {
    return meaning;
  }
}
