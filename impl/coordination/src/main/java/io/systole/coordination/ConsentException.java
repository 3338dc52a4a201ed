package io.systole.coordination;

/** Accepting an old copy or restoring a snapshot failed. The message has reason and remedy. */
public final class ConsentException extends Exception {
  private static final long serialVersionUID = 1L;

  ConsentException(String message) {
    super(message);
  }
}
