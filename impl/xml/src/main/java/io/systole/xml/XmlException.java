package io.systole.xml;

/** Reports a rejected XML document, with the location and the reason. */
public final class XmlException extends Exception {

  private static final long serialVersionUID = 1L;

  private final int line;
  private final int column;
  private final String reason;

  public XmlException(int line, int column, String reason) {
    super(reason);
    this.reason = reason;
    this.line = line;
    this.column = column;
  }

  @Override
  public String getMessage() {
    return "line " + line + ", column " + column + ": " + reason;
  }

  /** The line of the error, from 1. */
  public int line() {
    return line;
  }

  /** The column of the error, from 1. */
  public int column() {
    return column;
  }

  /** Returns the problem, without its location. */
  public String reason() {
    return reason;
  }
}
