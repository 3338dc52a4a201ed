package io.systole.admin.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.cib.NameValueArguments;
import io.systole.cib.options.SetKind;
import io.systole.cib.values.Values;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.Map;
import java.util.TreeMap;

/** The capacities of a node, and how much of each its active resources use. */
public record NodeUtilization(ImmutableList<Capacity> capacities) {

  /** One utilization attribute. */
  public record Capacity(String name, long used, long total) {}

  public static NodeUtilization of(Node node) {
    Map<String, Long> used = new TreeMap<>();
    for (Resource resource : node.running()) {
      if (resource.isPrimitive()) {
        NameValueArguments.of(resource.xml(), SetKind.UTILIZATION)
            .forEach((name, value) -> used.merge(name, number(value), Long::sum));
      }
    }
    return new NodeUtilization(
        node.utilization().entrySet().stream()
            .map(one ->
                new Capacity(
                    one.getKey(), used.getOrDefault(one.getKey(), 0L), number(one.getValue())))
            .collect(toImmutableList()));
  }

  private static long number(String value) {
    return Values.leadingNumber(value).orElse(0);
  }
}
