package io.systole.ipc;

/**
 * The error with which a request or a connection failed.
 *
 * @param code an identifier for programs, of lower-case letters and dashes
 * @param reason the problem, with the object and the value concerned
 * @param remedy the step by which the administrator or the caller can solve the problem
 */
public record IpcError(String code, String reason, String remedy) {

  /** The error for a request that the role does not know. */
  public static IpcError unknownRequest(String role, String request) {
    return new IpcError(
        "unknown-request",
        role + " knows no request <" + request + ">",
        "use a tool of the same version as the daemons");
  }

  /** The error for a request with missing or invalid content. */
  public static IpcError badRequest(String reason) {
    return new IpcError("bad-request", reason, "correct the request and send it again");
  }

  @Override
  public String toString() {
    return remedy.isEmpty() ? reason : reason + "; " + remedy;
  }
}
