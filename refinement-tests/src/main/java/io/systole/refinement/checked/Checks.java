package io.systole.refinement.checked;

import com.google.common.collect.ImmutableList;
import io.systole.refinement.manifest.Decisions;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Model;
import io.systole.refinement.manifest.Mutant;
import io.systole.refinement.manifest.Mutants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Selects the checks of a protocol.
 *
 * @param nightly whether the models are included that the manifest calls nightly
 * @param mutants how many at most
 * @param guards how many are dropped at most
 */
public record Checks(boolean nightly, int mutants, int guards) {

  /** The checks whose results are stored. */
  public static final Checks STORED = new Checks(false, 5, 1);

  /** All checks. */
  public static final Checks NIGHTLY = new Checks(true, Integer.MAX_VALUE, Integer.MAX_VALUE);

  /** The checks of a protocol. Graphs come before the guards that need them. */
  public ImmutableList<Check> of(Manifest manifest) throws IOException {
    ImmutableList.Builder<Check> checks = ImmutableList.builder();
    for (Model model : manifest.models()) {
      if (nightly || !model.nightly()) {
        boolean graph = manifest.graphs().containsKey(model.name());
        checks.add(graph ? new Check.OfGraph(manifest, model) : new Check.OfModel(manifest, model));
      }
    }
    guards(manifest).forEach(guard -> checks.add(new Check.OfGuard(manifest, guard)));
    // Spread over the guards, so that each kind of event has its turn.
    List<Mutant> all = new Mutants(manifest).all();
    for (int i = 0; i < all.size(); i += Math.ceilDiv(all.size(), mutants)) {
      checks.add(new Check.OfMutant(manifest, all.get(i)));
    }
    return checks.build();
  }

  /** Some guards, others for each text of the machine. */
  private List<String> guards(Manifest manifest) throws IOException {
    if (manifest.graphs().isEmpty()
        || manifest.graphs().containsValue(Model.UNKNOWN)
        || (!nightly
            && manifest.graphs().keySet().stream().map(manifest::model).anyMatch(Model::nightly))) {
      return List.of();
    }
    List<String> names = new ArrayList<>(new Mutants(manifest).guards().keySet());
    names.removeIf(guard -> manifest.unreached().containsKey(Decisions.row(guard)));
    Path machine = manifest.folder().resolve(manifest.machine() + ".tla");
    Collections.shuffle(names, new Random(Files.readString(machine).hashCode()));
    return names.stream().limit(guards).sorted().toList();
  }
}
