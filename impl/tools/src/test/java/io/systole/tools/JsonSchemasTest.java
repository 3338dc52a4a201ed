package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.json.XmlTree;
import io.systole.conformance.RecordSchema;
import io.systole.kernel.trace.Canonical;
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

  @Test
  void schemasAreThoseOfTheRecords() throws IOException {
    Map<String, String> expected = new TreeMap<>();
    for (Command command : CommandTable.all().commands().values()) {
      if (command instanceof ReadingCommand<?> reading) {
        expected.put(fileName(command.usage().words()), schema(reading));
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
        .formatted(words, Canonical.json(properties), schema.definitions());
  }
}
