package io.systole.refinement.checked;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.refinement.manifest.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stored result is stale exactly if one of its inputs has changed. */
class InputsTest {

  private static final String CODE = "refinement-tests/src/main/java/io/systole/refinement/";
  private static final List<String> FOLDERS =
      List.of(
          "spec/lib",
          "spec/election",
          CODE + "checked",
          CODE + "graph",
          CODE + "manifest",
          CODE + "tlc",
          "impl/conformance/src/main/java/io/systole/conformance/tlc");

  @ParameterizedTest
  @CsvSource({
    "spec/election/ElectionNode.tla, Taken, Took, true",
    "spec/lib/Bus.tla, ==, ===, true",
    "spec/election/MCElection.cfg, =, ==, true",
    "spec/election/manifest.json, '\"depth\": ', '\"depth\": 1', true",
    CODE + "manifest/ModelRun.java, expected != found, false, true",
    "spec/lib/History.tla, ==, ===, false",
    "spec/election/MCElectionRounds.cfg, =, ==, false",
    "spec/election/manifest.json, '\"seconds\": ', '\"seconds\": 1', false",
    CODE + "manifest/ModelRun.java, /**, /** More., false",
    CODE + "graph/Explorer.java, private, public, false"
  })
  void anEditMakesAResultStale(
      String file, String from, String to, boolean stale, @TempDir Path top) throws IOException {
    copyInputs(top);
    Result result = new Result("holds", 7, "digest");
    Check before = graph(top);
    CheckedFile.read(before.manifest()).put(before, Inputs.hash(before), result);
    String text = Files.readString(top.resolve(file));
    assertTrue(text.contains(from));

    Files.writeString(top.resolve(file), text.replace(from, to));

    Check after = graph(top);
    assertEquals(
        stale ? Optional.empty() : Optional.of(result),
        CheckedFile.read(after.manifest()).result(after));
  }

  @Test
  void literalsAreNoLayout() {
    assertEquals(
        "f(\"a // \\\" b\",'\"',' ');",
        Inputs.withoutLayout("import a.B;\n/** It's. */ f(\"a // \\\" b\", '\"', ' '); // \"c"));
  }

  private static Check graph(Path top) throws IOException {
    Manifest manifest = Manifest.read(top.resolve("spec/election"));
    return new Check.OfGraph(manifest, manifest.model("MCElection"));
  }

  private static void copyInputs(Path top) throws IOException {
    for (String folder : FOLDERS) {
      Path copy = Files.createDirectories(top.resolve(folder));
      try (Stream<Path> files = Files.list(Path.of("..", folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Files.copy(file, copy.resolve(file.getFileName()));
        }
      }
    }
  }
}
