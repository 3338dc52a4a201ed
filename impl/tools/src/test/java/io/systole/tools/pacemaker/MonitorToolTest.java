package io.systole.tools.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.tools.OutputGrammar;
import io.systole.tools.PacemakerCommands;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlLimits;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code crm_mon} on files, and where no cluster runs. */
final class MonitorToolTest {

  private static final String FOLDER = "src/test/resources/golden/";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Map<String, String> environment = new LinkedHashMap<>();

  @BeforeEach
  void showAFile() {
    environment.put("CIB_file", FOLDER + "web.xml");
  }

  private ExitCode run(String line) {
    out.reset();
    err.reset();
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false);
    return new PacemakerCommands(
            PacemakerCommands.all(), terminal, name -> environment.getOrDefault(name, ""))
        .run(List.of(line.split(" ", -1)));
  }

  private String shown(String line) {
    assertEquals(ExitCode.OK, run(line), err.toString(StandardCharsets.UTF_8));
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void aFileIsShownOnce() {
    String text = shown("crm_mon -1Q");
    assertTrue(text.startsWith("Cluster Summary:\n  * Stack: "), text);
    assertTrue(text.contains("\nNode List:\n"), text);
    assertTrue(text.contains("\nActive Resources:\n"), text);
    assertEquals(text, shown("crm_mon -1Q -x " + FOLDER + "web.xml"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crm_mon -1 --exclude=all --include=nodes    | Node List:
          crm_mon -1 --include=nodes --exclude=all -A | Node Attributes:
          crm_mon -1D --exclude nodes                 | Active Resources:
          crm_mon -1 -U all -I counts                 | Cluster Summary:
          """)
  void whatIsAskedForLastCounts(String line, String first) {
    String text = shown(line);
    assertTrue(text.isEmpty() || text.startsWith(first), text);
    assertFalse(text.contains("\n\n"), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"web.xml", "lost.xml", "no-quorum.xml"})
  void theXmlIsAsWrittenDown(String file) throws Exception {
    environment.put("CIB_file", FOLDER + file);
    for (String options :
        List.of("--output-as=xml", "--output-as=xml -n -R", "--output-as=xml --resource=web")) {
      Element printed =
          Xml.parse(
              shown("crm_mon -1 " + options).getBytes(StandardCharsets.UTF_8), XmlLimits.MESSAGE);
      assertEquals("crm_mon -1 " + options, printed.attribute("request", ""));
      assertEquals(
          ImmutableList.of(),
          OutputGrammar.of("crm_mon").judge(printed),
          () -> Xml.writeIndented(printed));
    }
  }

  @Test
  void aPageHasATitle() {
    String page = shown("crm_mon --output-as=html --html-title=a<b");
    assertTrue(page.contains("<title>a&lt;b</title>"), page);
    assertTrue(page.contains("<h2>Node List</h2>"), page);
    assertEquals("", shown("crm_mon --output-as=none"));
  }

  @Test
  void withoutAClusterTheExitStatusIsPacemakers() {
    environment.clear();
    environment.put("SYSTOLE_CONFIG", "/nowhere/systole.xml");
    assertEquals(102, run("crm_mon -1").status());
    String said = err.toString(StandardCharsets.UTF_8);
    assertTrue(said.contains("cluster is not available on this node"), said);
    assertEquals(102, run("crm_mon --output-as=xml").status());
    String xml = out.toString(StandardCharsets.UTF_8);
    assertTrue(xml.contains("<status code=\"102\" message=\"Not connected\">"), xml);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"crm_mon --include=list", "crm_mon -m 4", "crm_mon --output-as=pdf", "crm_mon x"})
  void whatIsWrongIsRefused(String line) {
    assertEquals(ExitCode.USAGE, run(line));
  }
}
