package io.systole.coordination;

/** A consent or a restore was not carried out. The message has the reason and the remedy. */
public final class ConsentException extends Exception {
  private static final long serialVersionUID = 1L;

  ConsentException(String message) {
    super(message);
  }
}
