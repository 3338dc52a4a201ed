package io.systole.tools.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.tools.Invocation;
import io.systole.tools.OutputGrammar;
import io.systole.tools.PacemakerCommands;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands during a start, a migration and a promotion that only the ledger has. */
final class UnderWayTest {
  private static final Path FILE = Path.of("src/test/resources/under-way.xml");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          status                            | db Starting node2
          status                            | cache Unpromoted node1, Promoting node2
          status                            | db starting on node2 for 3 min of at most 10
          status                            | web start on node1 waits for the start of db on node2
          status --output-as=json           | "elapsedSeconds":200,"timeoutMillis":600000
          status --output-as=xml            | role="Starting" active="false"
          resource list                     | vm ocf:test:slow Migrating node1
          resource show caches              | cache is promoting on node2 for 3 min
          resource show db --output-as=json | "activity":"STARTING"
          why db                            | at most 10. After its running operation, db runs on node2
          why web                           | The start of web on node1 waits for the start of db
          why node2                         | vm is migrating from node1 to node2
          plan                              | Under way: * db is starting on node2
          """)
  void systoleShowsThemWithoutRecordPending(String line, String words, @TempDir Path folder)
      throws IOException {
    String text = Invocation.answer(environment(unrecorded(folder)), line.split(" ", -1)).text();
    assertTrue(text.replaceAll("\\s+", " ").contains(words), text);
  }

  @ParameterizedTest
  @CsvSource({
    "text, Starting node2",
    "text, Promoting node2",
    "xml, role=\"Starting\"",
    "xml, role=\"Promoting\""
  })
  void crmMonObeysRecordPending(String format, String words, @TempDir Path folder)
      throws IOException {
    String text = monitor(FILE, format);
    assertTrue(text.contains(words) && text.contains("Migrating"), text);
    assertFalse(monitor(unrecorded(folder), format).contains(words));
  }

  @Test
  void theXmlIsValid() throws XmlException {
    String status = Invocation.answer(environment(FILE), "status", "--output-as=xml").text();
    assertEquals(List.of(), OutputGrammar.of("systole-status").judge(Xml.parse(status)));
    assertEquals(List.of(), OutputGrammar.of("crm_mon").judge(Xml.parse(monitor(FILE, "xml"))));
  }

  private static Path unrecorded(Path folder) throws IOException {
    return Files.writeString(
        folder.resolve("cib.xml"),
        Files.readString(FILE).replace("record_pending=\"true", "record_pending=\"false"));
  }

  private static UnaryOperator<String> environment(Path file) {
    return name -> name.equals("CIB_file") ? file.toString() : "";
  }

  private static String monitor(Path file, String format) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream printer = new PrintStream(out, true, StandardCharsets.UTF_8);
    assertEquals(
        ExitCode.OK,
        new PacemakerCommands(
                PacemakerCommands.all(), new Terminal(printer, printer, false), environment(file))
            .run(List.of("crm_mon", "-1rot", "--output-as=" + format)));
    return out.toString(StandardCharsets.UTF_8);
  }
}
