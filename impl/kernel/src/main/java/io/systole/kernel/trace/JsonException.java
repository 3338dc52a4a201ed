package io.systole.kernel.trace;

/** Thrown when a text is not valid JSON. */
public final class JsonException extends Exception {

  private static final long serialVersionUID = 1L;
  private final boolean atEnd;

  JsonException(int column, boolean atEnd, String reason) {
    super("column " + column + ": " + reason);
    this.atEnd = atEnd;
  }

  /** Whether the text is valid so far but ends too early, as a truncated line does. */
  public boolean atEnd() {
    return atEnd;
  }
}
