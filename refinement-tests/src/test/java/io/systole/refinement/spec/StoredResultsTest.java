package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.refinement.checked.Check;
import io.systole.refinement.checked.CheckedFile;
import io.systole.refinement.checked.Checks;
import io.systole.refinement.checked.TlcGraphs;
import io.systole.refinement.manifest.Manifest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The stored results of TLC are current, and TLC confirms one of each protocol. */
class StoredResultsTest {

  @Test
  void eachCheckHasACurrentResultAndEachResultACheck() throws IOException {
    for (Manifest manifest : Manifest.all(Specs.FOLDER)) {
      CheckedFile file = CheckedFile.read(manifest);
      List<Check> checks = Checks.of(manifest);
      for (Check check : checks) {
        assertTrue(file.result(check).isPresent(), () -> StoredResults.stale(check));
      }
      assertEquals(
          checks.stream().map(Check::name).sorted().toList(),
          file.names().asList(),
          () -> "run ci/models " + manifest.protocol());
    }
  }

  @TestFactory
  @Tag("slow")
  Stream<DynamicTest> tlcConfirmsTheSmallestModelOfEachProtocol() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Manifest manifest : Specs.manifests()) {
      Check check = smallestModel(manifest);
      tests.add(
          DynamicTest.dynamicTest(
              StoredResults.id(check),
              () -> StoredResults.repeated(check, new TlcGraphs(manifest))));
    }
    return tests.stream();
  }

  private static Check smallestModel(Manifest manifest) throws IOException {
    CheckedFile file = CheckedFile.read(manifest);
    Map<Check, Long> steps = new LinkedHashMap<>();
    for (Check check : Checks.of(manifest)) {
      if (check instanceof Check.OfModel || check instanceof Check.OfGraph) {
        file.result(check).ifPresent(result -> steps.put(check, result.steps()));
      }
    }
    return Collections.min(steps.entrySet(), Map.Entry.comparingByValue()).getKey();
  }
}
