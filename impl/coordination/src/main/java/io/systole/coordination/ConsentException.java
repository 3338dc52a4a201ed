package io.systole.coordination;

/** A consent or a restore has failed. The message gives the reason and the remedy. */
public final class ConsentException extends Exception {
  private static final long serialVersionUID = 1L;

  ConsentException(String message) {
    super(message);
  }
}
