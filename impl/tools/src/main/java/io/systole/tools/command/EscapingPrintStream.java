package io.systole.tools.command;

import io.systole.kernel.PlainText;
import java.io.PrintStream;

/**
 * Writes text for people. Control characters are escaped, because names, reasons and results are
 * untrusted input. Marker characters for styles are translated to the terminal's escape codes.
 */
final class EscapingPrintStream extends PrintStream {

  private final PrintStream exact;
  private final boolean styled;

  /**
   * The text styles of a terminal. Each style has an escape code, and a marker character that has
   * no meaning in normal text.
   */
  enum Style {
    PLAIN("0", '\uFDD0'),
    BOLD("1", '\uFDD1'),
    FAINT("2", '\uFDD2'),
    RED("31", '\uFDD3'),
    GREEN("32", '\uFDD4');

    private final String code;
    private final char mark;

    Style(String code, char mark) {
      this.code = code;
      this.mark = mark;
    }

    char mark() {
      return mark;
    }
  }

  private EscapingPrintStream(PrintStream exact, boolean styled) {
    super(exact, false, exact.charset());
    this.exact = exact;
    this.styled = styled;
  }

  static EscapingPrintStream on(PrintStream stream, boolean styled) {
    return stream instanceof EscapingPrintStream known
        ? known
        : new EscapingPrintStream(stream, styled);
  }

  /** Writes output for programs, without escaping. */
  void exact(String document) {
    flush();
    exact.print(document);
  }

  @Override
  public void print(String text) {
    String shown = PlainText.lines(String.valueOf(text));
    for (Style style : Style.values()) {
      if (shown.indexOf(style.mark()) >= 0) {
        shown =
            shown.replace(
                Character.toString(style.mark()), styled ? "\u001b[" + style.code + "m" : "");
      }
    }
    super.print(shown);
  }

  @Override
  public void print(Object value) {
    print(String.valueOf(value));
  }
}
