package io.systole.coordination.replica;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;

/** A quorum rule: any {@code needed} of the {@code counted} nodes suffice. */
public record Quorum(ImmutableSortedSet<NodeName> counted, int needed) {

  public static Quorum majority(Set<NodeName> voters) {
    return new Quorum(ImmutableSortedSet.copyOf(voters), voters.size() / 2 + 1);
  }

  static Quorum all(Set<NodeName> nodes) {
    return new Quorum(ImmutableSortedSet.copyOf(nodes), nodes.size());
  }

  public boolean isMetBy(Set<NodeName> nodes) {
    return Sets.intersection(counted, nodes).size() >= needed;
  }

  /** The greatest log index that enough nodes for a quorum have reached, or -1. */
  long reached(Map<NodeName, Long> indexes) {
    long[] sorted = new long[counted.size()];
    Arrays.setAll(sorted, i -> indexes.getOrDefault(counted.asList().get(i), -1L));
    Arrays.sort(sorted);
    return sorted[sorted.length - needed];
  }
}
