package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.refinement.checked.Check;
import io.systole.refinement.manifest.Configuration;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Model;
import io.systole.refinement.manifest.Mutants;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Every model gives the result that its manifest expects. Those whose graphs are compared with the
 * code's are looked at there, on the way, and not once more here.
 */
class ModelsTest {

  /** {@link SpecMutationTest} sees them caught. */
  @Test
  void everyPropertyHasAMutantThatItCatches() throws IOException {
    for (Manifest manifest : Specs.manifests()) {
      Set<String> unfailing = new TreeSet<>();
      for (Model model : manifest.models()) {
        if (model.holds()) {
          String text = Files.readString(manifest.folder().resolve(model.name() + ".cfg"));
          unfailing.addAll(Configuration.checks(text).values());
          unfailing.addAll(model.ends());
          unfailing.addAll(model.settles());
        }
      }
      new Mutants(manifest).all().forEach(mutant -> unfailing.remove(mutant.property()));
      assertEquals(Set.of(), unfailing, () -> "without a mutant in " + manifest.protocol());
    }
  }

  @TestFactory
  Stream<DynamicTest> models() throws IOException {
    return Specs.sideBySide(
        Specs.manifests().stream()
            .flatMap(manifest -> Specs.checks(manifest, Check.OfModel.class).stream())
            .toList());
  }
}
