package io.systole.refinement.spec;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.refinement.checked.Check;
import io.systole.refinement.checked.CheckedFile;
import io.systole.refinement.checked.Checks;
import io.systole.refinement.checked.Inputs;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Model;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Selects the stored results that TLC repeats in a build. */
final class Repetitions {

  static final String CHANGED = "its specification has changed";
  static final String SMALLEST = "the smallest model";
  static final String DRAWN = "chosen by the seed";

  /** TLC needs about 20 s for so many steps. Only {@code ci/test all} repeats larger models. */
  private static final long MOST_STEPS = 160_000;

  private Repetitions() {}

  /** The reason for each repetition, by the {@link #id} of its check. */
  static ImmutableMap<String, String> select(List<Manifest> manifests, Set<Path> changed)
      throws IOException {
    Map<String, String> reasons = new LinkedHashMap<>();
    List<Check> others = new ArrayList<>();
    for (Manifest manifest : manifests) {
      ImmutableList<Check> checks = Checks.of(manifest);
      Map<Model, Long> steps = smallModels(manifest, checks);
      Optional<Model> smallest = steps.keySet().stream().min(Comparator.comparing(steps::get));
      for (Check check : checks) {
        if (!steps.keySet().containsAll(check.models())) {
          continue;
        }
        if (isOfModel(check) && isChanged(check, changed)) {
          reasons.put(id(check), CHANGED);
        } else if (isOfModel(check) && smallest.equals(Optional.of(check.models().getFirst()))) {
          reasons.put(id(check), SMALLEST);
        } else {
          others.add(check);
        }
      }
    }
    if (!others.isEmpty()) {
      reasons.put(id(others.get(Sampling.oneOf(others.size()))), DRAWN);
    }
    return ImmutableMap.copyOf(reasons);
  }

  static String id(Check check) {
    return check.manifest().protocol() + ", " + check.name();
  }

  /** The models that a build can repeat, with the steps that TLC took. */
  private static Map<Model, Long> smallModels(Manifest manifest, List<Check> checks)
      throws IOException {
    CheckedFile file = CheckedFile.read(manifest);
    Map<Model, Long> steps = new LinkedHashMap<>();
    for (Check check : checks) {
      if (isOfModel(check)) {
        file.result(check)
            .filter(result -> result.steps() <= MOST_STEPS)
            .ifPresent(result -> steps.put(check.models().getFirst(), result.steps()));
      }
    }
    return steps;
  }

  private static boolean isOfModel(Check check) {
    return check instanceof Check.OfModel || check instanceof Check.OfGraph;
  }

  private static boolean isChanged(Check check, Set<Path> changed) throws IOException {
    return changed.contains(check.manifest().folder().resolve("manifest.json"))
        || !Collections.disjoint(changed, Inputs.files(check));
  }
}
