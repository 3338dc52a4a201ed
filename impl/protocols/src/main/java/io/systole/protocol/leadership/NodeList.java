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
 * @param watchdogResetTime how long this node's watchdog may take to reset the node. The time grows
 *     with the engine's timeouts, and so with the number of nodes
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
   * Updates this list from the newly read list. A new node is added only once it is in the view
   * ({@code present}), since it has no CIB before that. A removed node stays listed until it leaves
   * the view.
   */
  NodeList updated(NodeList read, Set<NodeName> present) {
    TreeMap<NodeName, String> next = new TreeMap<>(nodes);
    next.keySet().removeIf(node -> !read.nodes.containsKey(node) && !present.contains(node));
    Maps.filterKeys(read.nodes, present::contains).forEach(next::putIfAbsent);
    // Never shorten the reset time: the watchdog may still run with its earlier settings.
    return new NodeList(
        ImmutableSortedMap.copyOfSorted(next),
        read.minorityQuorum,
        Comparators.max(watchdogResetTime, read.watchdogResetTime));
  }
}
