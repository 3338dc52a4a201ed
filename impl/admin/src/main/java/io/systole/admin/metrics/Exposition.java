package io.systole.admin.metrics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Samples in the text format of Prometheus. A name that ends in {@code _total} is a counter. */
final class Exposition {
  private final Map<String, Map<String, Double>> families = new TreeMap<>();

  /**
   * Adds a sample. Of two with the same labels the greater one counts.
   *
   * @param labels names and values in turn
   */
  void add(String name, double value, String... labels) {
    List<String> pairs = new ArrayList<>();
    for (int i = 0; i < labels.length; i += 2) {
      String escaped =
          labels[i + 1].replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
      pairs.add(labels[i] + "=\"" + escaped + "\"");
    }
    Collections.sort(pairs);
    String key = pairs.isEmpty() ? "" : "{" + String.join(",", pairs) + "}";
    families.computeIfAbsent(name, _ -> new TreeMap<>()).merge(key, value, Math::max);
  }

  void flag(String name, boolean value, String... labels) {
    add(name, value ? 1 : 0, labels);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    families.forEach((name, samples) -> {
      text.append("# TYPE ")
          .append(name)
          .append(name.endsWith("_total") ? " counter\n" : " gauge\n");
      samples.forEach((labels, value) ->
          text.append(name).append(labels).append(' ').append(number(value)).append('\n'));
    });
    return text.toString();
  }

  private static String number(double value) {
    if (Double.isInfinite(value)) {
      return value > 0 ? "+Inf" : "-Inf";
    }
    return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
  }
}
