package io.systole.tools.command;

import com.google.common.base.Splitter;
import io.systole.kernel.PlainText;
import io.systole.tools.command.EscapingPrintStream.Style;
import java.io.Console;
import java.io.PrintStream;
import java.util.stream.Collectors;

/**
 * The output streams of a command. Control characters in text are shown as escapes. {@link
 * #document} writes unescaped output for programs.
 *
 * @param out the stream for results
 * @param err the stream for progress and problems
 * @param interactive whether a person watches {@code out}, so that colour and redrawing help
 */
public record Terminal(PrintStream out, PrintStream err, boolean interactive) {

  public Terminal {
    out = EscapingPrintStream.on(out, interactive);
    err = EscapingPrintStream.on(err, interactive);
  }

  /** The terminal of this process. Setting {@code NO_COLOR} makes it non-interactive. */
  @SuppressWarnings("SystemConsoleNull") // it is null again since Java 25 where there is none
  public static Terminal ofProcess() {
    Console console = System.console();
    boolean interactive =
        console != null && console.isTerminal() && !"dumb".equals(System.getenv("TERM"));
    return new Terminal(System.out, System.err, interactive && System.getenv("NO_COLOR") == null);
  }

  /** Writes exactly one line. A line break in the text is shown as an escape. */
  public void line(String text) {
    String kept = text.indexOf('\t') < 0 ? PlainText.line(text) : lineWithTabs(text);
    out.println(kept);
  }

  private static String lineWithTabs(String text) {
    return Splitter.on('\t')
        .splitToStream(text)
        .map(PlainText::line)
        .collect(Collectors.joining("\t"));
  }

  /** Writes output for programs, such as XML or a value, without escaping. */
  public void document(String text) {
    if (out instanceof EscapingPrintStream stream) {
      stream.exact(text);
    }
  }

  public String bold(String text) {
    return styled(Style.BOLD, text);
  }

  public String good(String text) {
    return styled(Style.GREEN, text);
  }

  public String bad(String text) {
    return styled(Style.RED, text);
  }

  public String faint(String text) {
    return styled(Style.FAINT, text);
  }

  /** Clears the screen if the terminal is interactive. */
  public void clear() {
    if (interactive) {
      document("\u001b[H\u001b[2J");
    }
  }

  private String styled(Style style, String text) {
    return interactive ? style.mark() + text + Style.PLAIN.mark() : text;
  }
}
