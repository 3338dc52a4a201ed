package io.systole.refinement.checked;

import com.google.common.collect.ImmutableList;
import io.systole.refinement.manifest.Decisions;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Model;
import io.systole.refinement.manifest.Mutants;
import java.io.IOException;

/** Lists the checks of a protocol. Each of them has a stored result. */
public final class Checks {

  private Checks() {}

  /** Every model, dropped guard and mutant. Graphs come before the guards that need them. */
  public static ImmutableList<Check> of(Manifest manifest) throws IOException {
    ImmutableList.Builder<Check> checks = ImmutableList.builder();
    for (Model model : manifest.models()) {
      boolean graph = manifest.graphs().containsKey(model.name());
      checks.add(graph ? new Check.OfGraph(manifest, model) : new Check.OfModel(manifest, model));
    }
    Mutants mutants = new Mutants(manifest);
    if (!manifest.graphs().isEmpty()) {
      mutants.guards().keySet().stream()
          .filter(guard -> !manifest.unreached().containsKey(Decisions.row(guard)))
          .forEach(guard -> checks.add(new Check.OfGuard(manifest, guard)));
    }
    mutants.all().forEach(mutant -> checks.add(new Check.OfMutant(manifest, mutant)));
    return checks.build();
  }
}
