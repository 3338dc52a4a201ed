package io.systole.tools.command;

import io.systole.kernel.PlainText;
import java.io.PrintStream;

/**
 * Writes text for people. Control characters in it are shown and have no effect, since names,
 * reasons and results come from others. Style is written by marks, which become the terminal's
 * codes here.
 */
final class TextStream extends PrintStream {

  private final PrintStream exact;
  private final boolean styled;

  /**
   * The styles of a terminal, with the codes that turn them on. Each has a mark, a character that
   * stands for nothing in any text.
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

  private TextStream(PrintStream exact, boolean styled) {
    super(exact, false, exact.charset());
    this.exact = exact;
    this.styled = styled;
  }

  static TextStream on(PrintStream stream, boolean styled) {
    return stream instanceof TextStream known ? known : new TextStream(stream, styled);
  }

  /** Writes what programs read, as it is. */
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
