package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.json.XmlTree;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.testing.RecordSchema;
import io.systole.tools.command.Command;
import io.systole.tools.command.JsonOutput;
import io.systole.tools.command.PointInTimeCommand;
import io.systole.tools.command.ReadingCommand;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The files in {@code schemas/json} describe the records of the reading commands. {@code
 * -Dsystole.golden.write=true} writes them again.
 */
final class JsonSchemasTest {

  static final Path FOLDER = Path.of("../../schemas/json");

  /** Commands that act or write files, and have no {@code --dry-run} that would show it. */
  private static final ImmutableSet<String> ACTING =
      ImmutableSet.of(
          "alert test",
          "backup",
          "cluster setup",
          "cluster start",
          "cluster stop",
          "cluster update",
          "commit",
          "console",
          "console certificate",
          "console link",
          "console token",
          "elect",
          "fence-test",
          "lock",
          "node start",
          "node stop",
          "ready",
          "remote account",
          "report",
          "store snapshot",
          "takeover",
          "trace conform",
          "trace record");

  /** Commands that only read and have no JSON, with the reason. */
  private static final ImmutableMap<String, String> EXCEPTIONS =
      ImmutableMap.of(
          "trace diagram", "it displays a trace, which is JSON already",
          "trace replay", "it displays a trace, which is JSON already",
          "upgrade", "its output is the upgraded XML file",
          "watch", "it prints the keys and values of applications as they change");

  @Test
  void eachCommandThatOnlyReadsHasJson() {
    List<String> without =
        CommandTable.all().commands().values().stream()
            .filter(command -> !(command instanceof ReadingCommand))
            .filter(command -> !Systole.optionsOf(command).hasLongOption("dry-run"))
            .map(command -> command.usage().words())
            .filter(words -> !ACTING.contains(words))
            .toList();
    assertEquals(
        EXCEPTIONS.keySet().asList(),
        without,
        "make it a ReadingCommand, give it --dry-run, or list it in this test");
  }

  @Test
  void schemasAreThoseOfTheRecords() throws IOException {
    Map<String, String> expected = new TreeMap<>();
    for (Command command : CommandTable.all().commands().values()) {
      if (command instanceof ReadingCommand<?> reading) {
        expected.put(fileName(command.usage().words()), schema(reading));
      }
      if (command instanceof PointInTimeCommand looking) {
        expected.put(fileName(command.usage().words() + " at"), schema(looking.past()));
      }
    }
    for (Map.Entry<String, String> one : expected.entrySet()) {
      Path file = FOLDER.resolve(one.getKey());
      if (Boolean.getBoolean("systole.golden.write")) {
        Files.writeString(file, one.getValue());
      }
      assertEquals(one.getValue(), Files.readString(file), one.getKey());
    }
    try (Stream<Path> files = Files.list(FOLDER)) {
      assertEquals(
          List.copyOf(expected.keySet()),
          files.map(file -> file.getFileName().toString()).sorted().toList());
    }
  }

  static String fileName(String words) {
    return words.replace(' ', '-') + ".json";
  }

  private static String schema(ReadingCommand<?> command) {
    RecordSchema schema = new RecordSchema(ImmutableMap.of(Element.class, XmlTree.class));
    String words = command.usage().words();
    Object properties =
        ImmutableMap.of(
            "version", ImmutableMap.of("const", JsonOutput.VERSION),
            "command", ImmutableMap.of("const", words),
            "exitStatus", schema.of(int.class),
            "result", schema.of(command.result()),
            "error", schema.of(JsonOutput.Problem.class));
    return """
    {"$schema":"https://json-schema.org/draft/2020-12/schema",
    "title":"The output of systole %s --output-as=json",
    "type":"object","required":["version","command","exitStatus"],
    "oneOf":[{"required":["result"]},{"required":["error"]}],
    "properties":%s,
    %s}
    """
        .formatted(words, CanonicalJson.json(properties), schema.definitions());
  }
}
