package io.systole.refinement.manifest;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import io.systole.conformance.TracedStepKind;
import io.systole.refinement.tlc.StateGraph;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * How often each action and each guard of a protocol was taken, on the edges of its graphs or in
 * traces. The graphs of the specification and of the code are the same, so one count stands for
 * both.
 *
 * @param protocol its name
 * @param source where it was counted
 * @param hits of each action, and of each guard as {@code OPERATOR refuses REFUSAL}; zero for what
 *     was never taken
 */
public record Coverage(String protocol, Source source, ImmutableSortedMap<String, Long> hits) {

  /** The sources of coverage. */
  public enum Source {
    GRAPHS,
    TRACES
  }

  /** Counts over all graphs of the protocol. */
  public static Coverage ofGraphs(Manifest manifest, Iterable<StateGraph> graphs)
      throws IOException {
    Decisions decisions = Decisions.of(manifest);
    Map<String, Long> hits = zero(decisions.rows());
    for (StateGraph graph : graphs) {
      graph.countLabels((label, count) ->
          decisions.ofEdge(label).forEach(row -> hits.merge(row, count, Long::sum)));
    }
    return new Coverage(manifest.protocol(), Source.GRAPHS, ImmutableSortedMap.copyOf(hits));
  }

  /** Counts the steps of machines; what the world does is no step of theirs. */
  public static Coverage ofTraces(Manifest manifest, Multiset<TracedStepKind> steps)
      throws IOException {
    Decisions decisions = Decisions.of(manifest);
    Map<String, Long> hits = zero(Sets.intersection(decisions.rows(), decisions.rowsOfMachines()));
    for (Multiset.Entry<TracedStepKind> step : steps.entrySet()) {
      TracedStepKind kind = step.getElement();
      decisions
          .ofEvent(kind.event(), kind.kind(), kind.refusal())
          .forEach(row -> hits.merge(row, (long) step.getCount(), Long::sum));
    }
    return new Coverage(manifest.protocol(), Source.TRACES, ImmutableSortedMap.copyOf(hits));
  }

  private static Map<String, Long> zero(Iterable<String> rows) {
    Map<String, Long> hits = new TreeMap<>();
    rows.forEach(row -> hits.put(row, 0L));
    return hits;
  }

  /** Returns the rows that were never taken, sorted. */
  public ImmutableList<String> missing() {
    return hits.entrySet().stream()
        .filter(entry -> entry.getValue() == 0)
        .map(Map.Entry::getKey)
        .collect(ImmutableList.toImmutableList());
  }

  /** Returns the rows that the manifest excuses, with the reasons. */
  static ImmutableMap<String, String> excused(Manifest manifest, Source source) {
    return switch (source) {
      case GRAPHS -> manifest.unreached();
      case TRACES -> manifest.untraced();
    };
  }

  /**
   * Returns the coverage faults: rows that are missing without a reason, or excused but covered.
   */
  public ImmutableList<String> faults(Manifest manifest) {
    ImmutableMap<String, String> excused = excused(manifest, source);
    ImmutableList.Builder<String> faults = ImmutableList.builder();
    for (String row : Sets.difference(Sets.newTreeSet(missing()), excused.keySet())) {
      faults.add(row + " is in none of the " + source + ", and the manifest does not say why");
    }
    Set<String> found = Sets.difference(excused.keySet(), Set.copyOf(missing()));
    for (String row : ImmutableSortedSet.copyOf(found)) {
      faults.add(row + " is said to be in none of the " + source + ", and it is in some");
    }
    return faults.build();
  }
}
