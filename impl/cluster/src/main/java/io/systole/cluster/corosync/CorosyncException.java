package io.systole.cluster.corosync;

/** A call to Corosync failed. The message gives the function, the cause and a remedy. */
final class CorosyncException extends Exception {

  private static final long serialVersionUID = 1L;

  private final CorosyncReturnCode error;

  CorosyncException(String function, int code) {
    super(CorosyncReturnCode.explain(function, code));
    this.error = CorosyncReturnCode.of(code);
  }

  CorosyncException(String message) {
    super(message);
    this.error = CorosyncReturnCode.OTHER;
  }

  /** Whether the failure is transient, so that a retry may succeed. */
  boolean mayPass() {
    return error == CorosyncReturnCode.TRY_AGAIN;
  }

  /** Whether the call failed because Corosync does not run. */
  boolean isAbsence() {
    return error == CorosyncReturnCode.LIBRARY;
  }

  static void check(String function, int code) throws CorosyncException {
    if (CorosyncReturnCode.of(code) != CorosyncReturnCode.OK) {
      throw new CorosyncException(function, code);
    }
  }
}
