package io.systole.simulation;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import io.systole.simulation.calls.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Groups the findings of many runs by their kind. Safe for any thread. */
final class Tally {

  private static final int EXAMPLES_PER_KIND = 5;

  /** For each kind, the first finding of each run by the run's command. */
  private final Map<String, Map<String, Finding>> byKind = new TreeMap<>();

  private final Multiset<String> counts = TreeMultiset.create();
  private final Set<String> pairs = new HashSet<>();
  private int runs;
  private int failed;
  private long faults;

  synchronized void add(Verdict verdict) {
    runs++;
    counts.addAll(verdict.extent().counts());
    pairs.addAll(verdict.extent().pairs());
    faults += verdict.extent().faults();
    failed += verdict.findings().isEmpty() ? 0 : 1;
    for (Finding found : verdict.findings()) {
      byKind
          .computeIfAbsent(found.kind(), _ -> new TreeMap<>())
          .putIfAbsent(verdict.command(), found);
    }
  }

  synchronized long faults() {
    return faults;
  }

  synchronized boolean hasPair(String pair) {
    return pairs.contains(pair);
  }

  /** The possible pairs that no run has had. */
  synchronized List<String> missingPairs() {
    return Pairs.possible().stream().filter(pair -> !pairs.contains(pair)).toList();
  }

  /** Each kind of finding with each command that repeats it. */
  synchronized ImmutableSortedSet<String> failures() {
    return byKind.entrySet().stream()
        .flatMap(kind -> kind.getValue().keySet().stream().map(run -> kind.getKey() + " " + run))
        .collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder()));
  }

  synchronized int count(String name) {
    return counts.count(name);
  }

  synchronized boolean isClean() {
    return failed == 0;
  }

  /** Each kind with its count and some examples, which are spread over its runs. */
  synchronized String report() {
    List<String> lines = new ArrayList<>();
    byKind.forEach((kind, found) -> {
      lines.add(kind + ": " + found.size() + " runs");
      List<Map.Entry<String, Finding>> all = List.copyOf(found.entrySet());
      for (int i = 0; i < all.size(); i += Math.ceilDiv(all.size(), EXAMPLES_PER_KIND)) {
        lines.add("  " + all.get(i).getKey() + "  # " + all.get(i).getValue().text());
      }
    });
    counts.forEachEntry((name, count) -> lines.add(name + ": " + count));
    if (!pairs.isEmpty()) {
      List<String> missing = missingPairs();
      lines.add(
          pairs.size()
              + " pairs have occurred, and "
              + missing.size()
              + " have not: "
              + missing.subList(0, Math.min(missing.size(), EXAMPLES_PER_KIND)));
    }
    lines.add(failed + " of " + runs + " runs have findings; " + faults + " faults or events");
    return String.join("\n", lines);
  }
}
