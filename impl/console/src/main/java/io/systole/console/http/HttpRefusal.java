package io.systole.console.http;

import io.systole.admin.AdminException;

/** A failure with an HTTP status of its own. */
public final class HttpRefusal extends AdminException {

  private static final long serialVersionUID = 1L;

  private final int status;

  public HttpRefusal(int status, Kind kind, String problem, String remedy) {
    super(kind, problem, remedy);
    this.status = status;
  }

  public static HttpRefusal busy(String problem) {
    return new HttpRefusal(429, Kind.UNAVAILABLE, problem, "Try again in a moment.");
  }

  /** The HTTP status of any failure. */
  public static int status(AdminException failure) {
    if (failure instanceof HttpRefusal refusal) {
      return refusal.status;
    }
    return switch (failure.kind()) {
      case USAGE, INVALID_PARAMETER, DATA, MULTIPLE -> 400;
      case NOT_ALLOWED -> 403;
      case NO_SUCH -> 404;
      case OLD, EXISTS, UNSAFE -> 409;
      case CONFIGURATION, NOT_INSTALLED -> 422;
      case ERROR, SOFTWARE, NO_INPUT, CANNOT_CREATE -> 500;
      case UNAVAILABLE, DISCONNECTED, NO_QUORUM -> 503;
      case TIMEOUT -> 504;
    };
  }
}
