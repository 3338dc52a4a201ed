package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.kernel.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Updates and copies the attribute table of a {@link TestCluster}. */
final class TestAttributes {

  private TestAttributes() {}

  /** Returns the new value. */
  static Optional<String> apply(
      ControllerEffect.UpdateAttribute update, Map<NodeName, Map<String, String>> table) {
    Map<String, String> values = table.computeIfAbsent(update.node(), _ -> new TreeMap<>());
    Optional<String> value = update.value();
    if (value.filter("value++"::equals).isPresent()) {
      int old = Integer.parseInt(values.getOrDefault(update.name(), "0"));
      value = Optional.of(Integer.toString(old + 1));
    }
    values.remove(update.name());
    value.ifPresent(text -> values.put(update.name(), text));
    return value;
  }

  /** The updates that delete all attributes of a node. */
  static List<ControllerEffect.UpdateAttribute> deletions(
      NodeName node, Map<NodeName, Map<String, String>> table) {
    return table.getOrDefault(node, new TreeMap<>()).keySet().stream()
        .map(name -> new ControllerEffect.UpdateAttribute(node, name, Optional.empty()))
        .toList();
  }

  static ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>> copy(
      Map<NodeName, Map<String, String>> table) {
    return ImmutableSortedMap.copyOf(Maps.transformValues(table, ImmutableSortedMap::copyOf));
  }
}
