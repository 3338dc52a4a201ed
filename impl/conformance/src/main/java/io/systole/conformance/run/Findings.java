package io.systole.conformance.run;

import com.google.common.collect.ImmutableListMultimap;
import io.systole.conformance.TraceValidator;
import io.systole.kernel.trace.TraceProblem;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects the problems that the checks find in a run. */
final class Findings {
  private final Map<TracePosition, Set<TraceProblem>> problems =
      new TreeMap<>(
          Comparator.comparing(TracePosition::file).thenComparingLong(TracePosition::line));

  void notAsSent(TracePosition place, String detail) {
    add(place, TraceProblem.Kind.NOT_AS_SENT, detail);
  }

  /** Records that a promise is broken, by its number in {@code ARCHITECTURE.md}. */
  void broken(int promise, TracePosition place, String detail) {
    add(place, TraceProblem.Kind.BROKEN_PROMISE, "promise " + promise + ": " + detail);
  }

  private void add(TracePosition place, TraceProblem.Kind kind, String detail) {
    problems
        .computeIfAbsent(place, _ -> new LinkedHashSet<>())
        .add(new TraceProblem(kind, place.line(), detail));
  }

  /** The problems by file. Only the earliest are kept, as later ones mostly follow from them. */
  ImmutableListMultimap<String, TraceProblem> byFile() {
    ImmutableListMultimap.Builder<String, TraceProblem> all = ImmutableListMultimap.builder();
    Map<String, Integer> counts = new HashMap<>();
    problems.forEach((place, found) -> {
      if (counts.merge(place.file(), 1, Integer::sum) <= TraceValidator.MAX_PROBLEMS) {
        all.putAll(place.file(), found);
      }
    });
    return all.build();
  }
}
