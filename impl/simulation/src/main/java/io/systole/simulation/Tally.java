package io.systole.simulation;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import io.systole.simulation.calls.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Groups the findings of many runs by their kind. Safe for any thread. */
final class Tally {

  private static final int EXAMPLES_PER_KIND = 5;

  /** For each kind, the first finding of each run by the run's command. */
  private final Map<String, Map<String, Finding>> byKind = new TreeMap<>();

  private final Multiset<String> counts = TreeMultiset.create();
  private int runs;
  private int failed;
  private long faults;

  synchronized void add(Verdict verdict) {
    runs++;
    counts.addAll(verdict.counts());
    faults += verdict.faults();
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
    lines.add(failed + " of " + runs + " runs have findings; " + faults + " faults or events");
    return String.join("\n", lines);
  }
}
