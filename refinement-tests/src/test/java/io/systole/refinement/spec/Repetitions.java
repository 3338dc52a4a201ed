package io.systole.refinement.spec;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.refinement.checked.Check;
import io.systole.refinement.checked.CheckedFile;
import io.systole.refinement.checked.Checks;
import io.systole.refinement.checked.Inputs;
import io.systole.refinement.checked.Result;
import io.systole.refinement.manifest.Manifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Selects the stored results that TLC repeats in a build. */
final class Repetitions {

  static final String CHANGED = "its specification has changed";
  static final String SMALLEST = "the smallest model";
  static final String DRAWN = "chosen by the seed";

  private Repetitions() {}

  /** The reason for each repetition, by the {@link #id} of its check. */
  static ImmutableMap<String, String> select(List<Manifest> manifests, Set<Path> changed)
      throws IOException {
    Map<String, String> reasons = new LinkedHashMap<>();
    List<Check> others = new ArrayList<>();
    for (Manifest manifest : manifests) {
      ImmutableList<Check> checks = Checks.STORED.of(manifest);
      smallest(manifest, checks).ifPresent(check -> reasons.put(id(check), SMALLEST));
      for (Check check : checks) {
        if (changed.contains(manifest.folder().resolve("manifest.json"))
            || !Collections.disjoint(changed, Inputs.files(check))) {
          reasons.put(id(check), CHANGED);
        } else if (!reasons.containsKey(id(check))) {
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

  /** The model in which TLC took the fewest steps. */
  private static Optional<Check> smallest(Manifest manifest, List<Check> checks)
      throws IOException {
    CheckedFile file = CheckedFile.read(manifest);
    TreeMap<Long, Check> bySteps = new TreeMap<>();
    for (Check check : checks) {
      if (check instanceof Check.OfModel || check instanceof Check.OfGraph) {
        file.result(check).map(Result::steps).ifPresent(steps -> bySteps.putIfAbsent(steps, check));
      }
    }
    return bySteps.values().stream().findFirst();
  }
}
