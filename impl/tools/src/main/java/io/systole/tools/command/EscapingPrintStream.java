package io.systole.tools.command;

import io.systole.kernel.PlainText;
import java.io.PrintStream;

/**
 * Writes text for people. Control characters are escaped, because names, reasons and results are
 * untrusted input. A style such as bold is therefore marked in the text by a special character,
 * which this stream turns into the terminal's escape code.
 */
final class EscapingPrintStream extends PrintStream {

  private final PrintStream exact;
  private final boolean styled;

  /** A text style, with its ANSI code and the special character that turns it on in a text. */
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
