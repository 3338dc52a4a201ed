package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.refinement.checked.Check;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Mutants;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Each guard of a specification, dropped, falls to the property that is there for it. */
class SpecMutationTest {

  @TestFactory
  Stream<DynamicTest> mutants() throws IOException {
    return Specs.sideBySide(
        Specs.manifests().stream()
            .flatMap(manifest -> Specs.checks(manifest, Check.OfMutant.class).stream())
            .filter(check -> check.mutant().name().contains(Specs.MUTANT))
            .toList());
  }

  /** Each guard that no property needs has a stated reason, and the graphs cover it. */
  @Test
  void everyOpenGuardHasItsReason() throws IOException {
    for (Manifest manifest : Specs.manifests()) {
      manifest
          .guards()
          .forEach((guard, falls) ->
              assertTrue(
                  falls.contains("/") || falls.strip().length() > Mutants.OPEN.length(),
                  () -> manifest.machine() + "!" + guard + " is open without a reason"));
    }
  }

  @Test
  void everyGuardHasItsProperty() throws IOException {
    for (Manifest manifest : Specs.manifests()) {
      assertEquals(
          String.join("\n", new Mutants(manifest).guards().keySet()),
          String.join("\n", manifest.guards().keySet().stream().sorted().toList()),
          () -> "the guards of " + manifest.machine() + " and those in its manifest");
    }
  }
}
