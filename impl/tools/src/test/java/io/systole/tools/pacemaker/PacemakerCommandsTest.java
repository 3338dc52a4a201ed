package io.systole.tools.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.tools.PacemakerCommands;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pacemaker's commands, as far as they go without a node. */
final class PacemakerCommandsTest {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void eachHasHelpWithItsOptions() {
    for (PacemakerCommand command : PacemakerCommands.all()) {
      out.reset();
      assertEquals(ExitCode.OK, run(command.name(), "--help"));
      String help = out.toString(StandardCharsets.UTF_8);
      assertTrue(help.contains("usage: " + command.name()), help);
      command
          .options()
          .getOptions()
          .forEach(option -> assertTrue(help.contains("--" + option.getLongOpt()), help));
    }
  }

  @Test
  void aPatchsetLeadsFromOneCibToTheOther(@TempDir Path folder) throws IOException {
    String before = cib(1, "<primitive id='a'/><primitive id='b'/>");
    String after = cib(2, "<primitive id='b' class='ocf'/><primitive id='c'/>");
    assertEquals(ExitCode.OK, run("crm_diff", "-O", before, "-N", before));
    assertEquals("", out.toString(StandardCharsets.UTF_8));
    assertEquals(ExitCode.ERROR, run("crm_diff", "-O", before, "-N", after));
    Path patch =
        Files.writeString(folder.resolve("patch.xml"), out.toString(StandardCharsets.UTF_8));
    out.reset();
    assertEquals(ExitCode.OK, run("crm_diff", "-O", before, "-p", patch.toString()));
    String made = out.toString(StandardCharsets.UTF_8);
    assertEquals(ExitCode.OK, run("crm_diff", "-O", made, "-N", after));
    assertEquals(ExitCode.ERROR, run("crm_diff", "-V", "-O", after, "-p", patch.toString()));
    String said = err.toString(StandardCharsets.UTF_8);
    assertTrue(said.contains("for a CIB of version 0.1.0, and this has 0.2.0"), said);
  }

  private static String cib(int epoch, String resources) {
    return "<cib epoch='%d'><configuration><resources>%s</resources></configuration></cib>"
        .formatted(epoch, resources);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crm_resource web                   | [1 of 1] web
          crm_resource --list-agents upstart | there is no class 'upstart'
          crm_resource --move --ban          | exclude each other
          crm_resource --validate            | --class is missing
          crm_mon -1 --output-as=pdf         | there is no output format 'pdf'
          crm_resource --fly                 | --fly
          stonith_admin                      | nothing was asked for
          crm_diff                           | nothing was asked for
          crm_diff -O <cib/> -o x            | exclude each other
          crm_fly                            | there are the commands attrd_updater, cibadmin, cibsecret, crm_attribute
          """)
  void whatIsWrongIsSaid(String line, String words) {
    ExitCode code = run(line.split(" ", -1));
    String said = err.toString(StandardCharsets.UTF_8);
    assertEquals(ExitCode.USAGE, code, said);
    assertTrue(said.contains(words), said);
  }

  private ExitCode run(String... words) {
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false);
    return new PacemakerCommands(PacemakerCommands.all(), terminal, _ -> "").run(List.of(words));
  }
}
