package io.systole.cib;

/** Reports an invalid CIB or an invalid change of a CIB, with the line and the reason. */
public final class CibException extends Exception {

  private static final long serialVersionUID = 1L;

  private final int line;
  private final String reason;

  /**
   * @param line the line of the error, from 1; 0 if the element was made in memory
   */
  public CibException(int line, String reason) {
    super(reason);
    this.reason = reason;
    this.line = line;
  }

  /** The reason, preceded by the line if the line is known. */
  @Override
  public String getMessage() {
    return line == 0 ? reason : "line " + line + ": " + reason;
  }

  /** The line of the error, from 1; 0 if the line is not known. */
  public int line() {
    return line;
  }
}
