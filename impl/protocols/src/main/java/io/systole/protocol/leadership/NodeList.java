package io.systole.protocol.leadership;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Set;
import java.util.TreeMap;

/**
 * The engine's list of nodes, which can change while the controller runs.
 *
 * @param nodes with their ids
 * @param minorityQuorum whether the engine may give quorum to half of the nodes or fewer
 * @param watchdogResetTime of this node. It grows with the engine's times, and so with the nodes
 */
public record NodeList(
    ImmutableSortedMap<NodeName, String> nodes,
    boolean minorityQuorum,
    Duration watchdogResetTime) {

  /** Whether a node that leaves in order hands its vote over. */
  boolean handsOver() {
    return minorityQuorum || nodes.size() == 2;
  }

  VoteRules rules() {
    return new VoteRules(nodes.keySet());
  }

  /**
   * This list after another was read. An added node counts once it is present: until then it has no
   * configuration, and the others need no consent of it. A removed node counts while it is present.
   */
  NodeList updated(NodeList read, Set<NodeName> present) {
    TreeMap<NodeName, String> next = new TreeMap<>(nodes);
    next.keySet().removeIf(node -> !read.nodes.containsKey(node) && !present.contains(node));
    Maps.filterKeys(read.nodes, present::contains).forEach(next::putIfAbsent);
    // A lease that was granted under the longer time may still last.
    return new NodeList(
        ImmutableSortedMap.copyOfSorted(next),
        read.minorityQuorum,
        Comparators.max(watchdogResetTime, read.watchdogResetTime));
  }
}
