package io.systole.tools.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TerminalTest {

  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  private Terminal terminal(boolean interactive) {
    PrintStream stream = new PrintStream(written, true, StandardCharsets.UTF_8);
    return new Terminal(stream, stream, interactive);
  }

  private String said() {
    return written.toString(StandardCharsets.UTF_8);
  }

  @Test
  void whatAnAgentSaysHasNoEffectOnTheTerminal() {
    Terminal terminal = terminal(true);
    terminal.line("web: \u001b]0;title\u0007 \u202eevil\nall is well");
    terminal.line(terminal.bad("FAILED \u009b2J"));
    terminal.err().println("why: \u001b[31m");
    assertEquals(
        List.of(
            "web: \\u001b]0;title\\u0007 \\u202eevil\\nall is well",
            "\u001b[31mFAILED \\u009b2J\u001b[0m",
            "why: \\u001b[31m"),
        said().lines().toList());
  }

  @Test
  void textOfSeveralLinesAndTabsStays() {
    Terminal terminal = terminal(false);
    terminal.line("node1\tonline");
    terminal.out().print("first\n  second: Größe\n");
    assertEquals("node1\tonline\nfirst\n  second: Größe\n", said());
  }

  @Test
  void documentsAreExact() {
    Terminal terminal = terminal(false);
    terminal.document("<a b=\"\u0085\u202e\"/>\n");
    assertEquals("<a b=\"\u0085\u202e\"/>\n", said());
  }
}
