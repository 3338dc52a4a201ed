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
 * @param nodes the nodes with their ids
 * @param minorityQuorum whether the engine may give quorum to half of the nodes or fewer
 * @param watchdogResetTime this node's reset time. It grows with the engine's timeouts, and so with
 *     the number of nodes
 */
public record NodeList(
    ImmutableSortedMap<NodeName, String> nodes,
    boolean minorityQuorum,
    Duration watchdogResetTime) {

  /** Whether a node that shuts down cleanly hands its vote over. */
  boolean handsOver() {
    return minorityQuorum || nodes.size() == 2;
  }

  VoteRules rules() {
    return new VoteRules(nodes.keySet());
  }

  /**
   * Merges a newly read list. An added node counts only once it is present: until then it has no
   * configuration, and its consent is not needed. A removed node counts while it is present.
   */
  NodeList updated(NodeList read, Set<NodeName> present) {
    TreeMap<NodeName, String> next = new TreeMap<>(nodes);
    next.keySet().removeIf(node -> !read.nodes.containsKey(node) && !present.contains(node));
    Maps.filterKeys(read.nodes, present::contains).forEach(next::putIfAbsent);
    // Keep the longer reset time: a lease that was granted under it may still be valid.
    return new NodeList(
        ImmutableSortedMap.copyOfSorted(next),
        read.minorityQuorum,
        Comparators.max(watchdogResetTime, read.watchdogResetTime));
  }
}
