package io.systole.admin.metrics;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableSortedMap;
import java.util.Map;
import java.util.TreeMap;

/** Collects the samples of one scrape. */
final class SampleCollector {
  private final Map<String, Map<String, Metrics.Sample>> families = new TreeMap<>();

  /**
   * Adds a sample. Of two samples with the same labels, the greater value is kept.
   *
   * @param labels alternating names and values
   */
  void add(String name, double value, String... labels) {
    ImmutableSortedMap.Builder<String, String> pairs = ImmutableSortedMap.naturalOrder();
    for (int i = 0; i < labels.length; i += 2) {
      pairs.put(labels[i], labels[i + 1]);
    }
    Metrics.Sample sample = new Metrics.Sample(name, pairs.buildOrThrow(), value);
    families
        .computeIfAbsent(name, _ -> new TreeMap<>())
        .merge(sample.labelText(), sample, (old, next) -> next.value() > old.value() ? next : old);
  }

  void flag(String name, boolean value, String... labels) {
    add(name, value ? 1 : 0, labels);
  }

  Metrics metrics() {
    return new Metrics(
        families.values().stream()
            .flatMap(family -> family.values().stream())
            .collect(toImmutableList()));
  }
}
