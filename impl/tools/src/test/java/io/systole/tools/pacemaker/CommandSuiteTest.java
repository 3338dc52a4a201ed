package io.systole.tools.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.ToNumberPolicy;
import io.systole.testing.cibs.Suites;
import io.systole.tools.PacemakerCommands;
import io.systole.tools.command.Terminal;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pacemaker's own cases for {@code crm_mon}, where they are present: {@code cts-cli} in the folder
 * that SYSTOLE_SUITES names. Times and versions may differ from what is expected, and so may white
 * space and the order of XML attributes.
 */
@Tag("slow")
final class CommandSuiteTest {

  private static final Set<String> VOLATILE =
      Set.of("api-version", "version", "last-rc-change", "time", "user", "client", "origin");

  private static final Gson GSON =
      new GsonBuilder().setObjectToNumberStrategy(ToNumberPolicy.LAZILY_PARSED_NUMBER).create();

  @TempDir Path work;

  @Test
  void eachCaseIsAsExpected() throws Exception {
    Path file = Suites.require("cts-cli").resolve("crm_mon.jsonl");
    List<String> failed = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      Map<?, ?> entry = GSON.fromJson(line, Map.class);
      if (!expected(entry).equals(lines(output(entry)))) {
        failed.add(of(entry, "number") + " " + of(entry, "name"));
      }
    }
    assertEquals(List.of(), failed);
  }

  private static List<String> expected(Map<?, ?> entry) throws Exception {
    return lines(String.valueOf(of(entry, "output")));
  }

  private String output(Map<?, ?> entry) throws IOException {
    Map<?, ?> environment = (Map<?, ?>) of(entry, "environment");
    for (Object action : (List<?>) of(entry, "before")) {
      Map<?, ?> step = (Map<?, ?>) action;
      if (step.containsKey("copy")) {
        // A copy would keep the mode of an original that nobody may write.
        byte[] original = Files.readAllBytes(Path.of(filled(of(step, "copy"))));
        Files.write(Path.of(filled(of(step, "to"))), original);
      } else {
        run(List.of(filled(of(step, "run")).split(" ", -1)), environment);
      }
    }
    InputStream before = System.in;
    try {
      if (entry.get("stdin") instanceof Map<?, ?> given) {
        byte[] text = Files.readAllBytes(Path.of(filled(of(given, "file"))));
        System.setIn(new ByteArrayInputStream(text));
      }
      return run(((List<?>) of(entry, "argv")).stream().map(this::filled).toList(), environment);
    } finally {
      System.setIn(before);
    }
  }

  private static Object of(Map<?, ?> object, String name) {
    return Objects.requireNonNull(object.get(name), name);
  }

  private String filled(Object text) {
    return String.valueOf(text)
        .replace("{data}", Suites.require("cts-cli").resolve("input").toString())
        .replace("{work}", work.toString());
  }

  private String run(List<String> words, Map<?, ?> environment) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    new PacemakerCommands(
            PacemakerCommands.all(),
            new Terminal(stream, stream, false),
            name -> environment.containsKey(name) ? filled(of(environment, name)) : "")
        .run(words);
    return out.toString(StandardCharsets.UTF_8);
  }

  /** An output as lines without what may differ. */
  private static List<String> lines(String output) throws Exception {
    List<String> lines = new ArrayList<>();
    if (output.startsWith("<")) {
      add(Xml.parse(output), lines);
      return lines;
    }
    output
        .lines()
        .map(line -> line.replaceFirst("(Last (updated|change)):.*", "$1"))
        .map(line -> line.replaceFirst("\\(version[^)]*\\)", ""))
        .map(line -> line.replaceAll(" last-rc-change='[^']*',", ""))
        .map(line -> line.replaceAll("\\s+", " ").strip())
        .filter(line -> !line.isEmpty())
        .forEach(lines::add);
    return lines;
  }

  private static void add(Element element, List<String> lines) {
    Map<String, String> attributes = new TreeMap<>(element.attributes());
    attributes.keySet().removeAll(VOLATILE);
    lines.add(element.name() + attributes);
    element.children().forEach(child -> add(child, lines));
  }
}
