package io.systole.posix;

import java.io.IOException;

/** The operating system refused something. The message has the cause and the remedy. */
public final class PosixException extends IOException {

  private static final long serialVersionUID = 1L;

  private final String reason;
  private final String remedy;

  PosixException(String reason, String remedy) {
    super(reason + "; " + remedy);
    this.reason = reason;
    this.remedy = remedy;
  }

  PosixException(String reason, String remedy, Throwable cause) {
    super(reason + "; " + remedy, cause);
    this.reason = reason;
    this.remedy = remedy;
  }

  /** The message without the remedy: which operation failed, and why. */
  public String reason() {
    return reason;
  }

  public String remedy() {
    return remedy;
  }
}
