package io.systole.cluster.corosync;

/** A call to Corosync failed. The message gives the function, the cause and a remedy. */
final class CorosyncException extends Exception {

  private static final long serialVersionUID = 1L;

  private final CsError error;

  CorosyncException(String function, int code) {
    super(CsError.explain(function, code));
    this.error = CsError.of(code);
  }

  CorosyncException(String message) {
    super(message);
    this.error = CsError.OTHER;
  }

  /** Whether the failure is transient, so that a retry may succeed. */
  boolean mayPass() {
    return error == CsError.TRY_AGAIN;
  }

  /** Whether the cause is that Corosync does not run. */
  boolean isAbsence() {
    return error == CsError.LIBRARY;
  }

  static void check(String function, int code) throws CorosyncException {
    if (CsError.of(code) != CsError.OK) {
      throw new CorosyncException(function, code);
    }
  }
}
