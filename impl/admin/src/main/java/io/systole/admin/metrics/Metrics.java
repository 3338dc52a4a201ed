package io.systole.admin.metrics;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import java.util.stream.Collectors;

/** Samples, sorted by name and labels. A name that ends in {@code _total} is a counter. */
public record Metrics(ImmutableList<Sample> samples) {

  public record Sample(String name, ImmutableSortedMap<String, String> labels, double value) {

    String labelText() {
      return labels.isEmpty()
          ? ""
          : labels.entrySet().stream()
              .map(label -> label.getKey() + "=\"" + escaped(label.getValue()) + "\"")
              .collect(Collectors.joining(",", "{", "}"));
    }
  }

  public String text() {
    StringBuilder text = new StringBuilder();
    String family = "";
    for (Sample sample : samples) {
      if (!sample.name().equals(family)) {
        family = sample.name();
        text.append("# TYPE ")
            .append(family)
            .append(family.endsWith("_total") ? " counter\n" : " gauge\n");
      }
      text.append(family)
          .append(sample.labelText())
          .append(' ')
          .append(number(sample.value()))
          .append('\n');
    }
    return text.toString();
  }

  private static String escaped(String label) {
    return label.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }

  private static String number(double value) {
    if (Double.isInfinite(value)) {
      return value > 0 ? "+Inf" : "-Inf";
    }
    return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
  }
}
