package io.systole.conformance.tlc;

/** The model checker TLC gave no result, because of a syntax error or its own failure. */
public final class TlcException extends Exception {

  private static final long serialVersionUID = 1L;

  public TlcException(String message) {
    super(message);
  }

  public TlcException(String message, Throwable cause) {
    super(message, cause);
  }
}
