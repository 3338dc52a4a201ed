package io.systole.tools.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import io.systole.tools.OutputGrammar;
import io.systole.tools.PacemakerCommands;
import io.systole.tools.command.Terminal;
import io.systole.xml.Xml;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that need neither a cluster nor a CIB: {@code iso8601} and {@code crm_error}. */
final class SmallToolsTest {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          iso8601;-d;2026-03-01                               | 0 | Date: 2026-03-01 00:00:00Z
          iso8601;-d;2026-03-01 12:00 +02:00                  | 0 | Date: 2026-03-01 10:00:00Z
          iso8601;-d;2026-03-01 12:00 -03:30;-L               | 0 | Date: 2026-03-01 12:00:00 -03:30
          iso8601;-d;2026-03-01;-O                            | 0 | Date: 2026-060 00:00:00Z
          iso8601;-d;2027-01-03;-W                            | 0 | Date: 2026-W53-7 00:00:00Z
          iso8601;-d;1970-01-02;-S                            | 0 | Date: 86400
          iso8601;-d;0001-01-02;-s                            | 0 | Date: 86400
          iso8601;-d;2026-03-01;-E;2026-03-02 00:00:00Z       | 1 | Date: 2026-03-01 00:00:00Z
          iso8601;-D;P1Y2M                                    | 0 | Duration:    1 year  2 months
          iso8601;-D;PT1H1M5S                                 | 0 | Duration: 3665 seconds (1 hour 1 minute 5 seconds)
          iso8601;-D;P2DT1S                                   | 0 | Duration:  2 days 1 second
          iso8601;-p;2026-01-31/P1M                           | 0 | Period: 2026-01-31 00:00:00Z to 2026-02-28 00:00:00Z
          iso8601;-p;2026-01-31                               | 2 | iso8601: Invalid interval specified: 2026-01-31
          iso8601;-d;soon                                     | 2 | iso8601: Invalid date/time specified: soon
          iso8601;-D;1D                                       | 2 | iso8601: Invalid duration specified: 1D
          crm_error;205                                       | 0 | Update was older than existing configuration
          crm_error;-n;2                                      | 0 | ENOENT - No such file or directory
          crm_error;-n;199                                    | 0 | Unknown - Unknown error 199
          crm_error;-r;-n;--;-1017                            | 0 | pcmk_rc_no_quorum - Operation requires quorum
          crm_error;-X;-n;124                                 | 0 | CRM_EX_TIMEOUT - Timeout occurred
          crm_error;-X;99                                     | 0 | Unknown exit status
          """)
  void answersInWords(String line, int status, String said) {
    assertEquals(status, run(line.split(";", -1)));
    assertEquals(said, out.toString(StandardCharsets.UTF_8).strip());
  }

  @Test
  void aDurationIsAddedToADate() {
    assertEquals(0, run("iso8601", "-d", "2026-03-31 01:00 +01:00", "-D", "P-1M"));
    assertEquals(
        List.of(
            "Date: 2026-03-31 00:00:00Z",
            "Duration: -1 months ",
            "Duration ends at: 2026-02-28 01:00:00 +01:00"),
        out.toString(StandardCharsets.UTF_8).lines().toList());
  }

  @Test
  void aListHasEveryCodeOnce() {
    assertEquals(0, run("crm_error", "-l", "-n"));
    List<String> lines = out.toString(StandardCharsets.UTF_8).lines().toList();
    assertEquals("    0: pcmk_rc_ok                  OK", lines.getFirst());
    assertEquals("  217: pcmk_err_unknown_format     Unknown output format", lines.getLast());
    assertEquals(lines.size(), lines.stream().distinct().count());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "iso8601;-n",
        "iso8601;-d;2026-03-01 00Z;-D;P1D;-p;P1D/2026-01-01",
        "iso8601;-d;2026-03-01;-D;P",
        "crm_error;-l;-n;-r",
        "crm_error",
        "crm_diff;-O;<cib epoch='1'/>;-N;<cib epoch='2'/>",
        "crm_diff;-O;<cib epoch='1'/>;-N;<cib epoch='1'/>"
      })
  void answersForProgramsAreAsWrittenDown(String line) throws Exception {
    String[] words = (line + ";--output-as=xml").split(";", -1);
    run(words);
    var printed = Xml.parse(out.toString(StandardCharsets.UTF_8));
    assertEquals(ImmutableList.of(), OutputGrammar.of(words[0]).judge(printed));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          plain       | plain
          two words   | 'two words'
          ``          | ''
          it's        | 'it'\\''s'
          a='b c'     | a='b c'
          a="b        | 'a="b'
          a\\ b       | a\\ b
          #x          | '#x'
          """)
  void aWordIsQuotedWhereAShellWouldSplitIt(String word, String written) {
    assertEquals("crm_mon " + written, ShellQuoting.line("crm_mon", List.of(word)));
  }

  private int run(String... words) {
    PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
    return new PacemakerCommands(PacemakerCommands.all(), new Terminal(both, both, false), _ -> "")
        .run(Arrays.asList(words))
        .status();
  }
}
