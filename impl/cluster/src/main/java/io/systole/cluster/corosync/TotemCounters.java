package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import java.util.Optional;
import java.util.Set;

/**
 * One reading of Corosync's statistics, used to find out which nodes have joined a forming ring.
 * Nodes join by sending join messages, but Corosync does not count these per sender. It does count
 * packets per sender. So the packet counts can stand in, as long as no other messages arrive.
 *
 * @param packets the number of packets received, by node and network link
 * @param joinsSent the number of join messages sent; each also arrives at its sender
 * @param disturbances counts the events that make the packet counts misleading: any other message
 *     arrives, or Corosync changes its state and forgets the join messages
 * @param rings the number of rings formed
 */
public record TotemCounters(
    ImmutableTable<NodeName, Integer, Long> packets,
    long joinsSent,
    long joinsReceived,
    long disturbances,
    long rings) {
  /**
   * A node counts as part of a forming ring after this many of its join messages have arrived. The
   * counters are read one after another, so a single message could be miscounted.
   */
  public static final int JOINS_NEEDED = 2;

  /** Why Corosync must not be forced to complete the new ring. */
  public enum Obstacle {
    RING_CHANGED,
    TARGET_ANSWERS,
    JOIN_MISSING
  }

  /**
   * Checks whether Corosync can safely skip its timeout and form the new ring now. That is safe if
   * every live node has joined and no lost node has answered. Spec: {@code
   * EvidenceNode!GatherEnded}.
   *
   * @return the reason not to skip the timeout; empty if skipping is safe
   */
  public Optional<Obstacle> obstacleSince(TotemCounters earlier, Set<NodeName> lost) {
    if (rings != earlier.rings) {
      return Optional.of(Obstacle.RING_CHANGED);
    }
    if (lost.stream().anyMatch(node -> packetsSince(earlier, node) > 0)) {
      return Optional.of(Obstacle.TARGET_ANSWERS);
    }
    long sent = joinsSent - earlier.joinsSent;
    long arrived =
        packets.rowKeySet().stream().mapToLong(node -> packetsSince(earlier, node)).sum();
    // Some counted packets might still wait to be processed. All of them could come from one node,
    // so subtract their total from the count of each node.
    long waiting = Math.max(0, sent + arrived - (joinsReceived - earlier.joinsReceived));
    boolean complete =
        disturbances == earlier.disturbances
            && sent >= JOINS_NEEDED
            && Sets.difference(packets.rowKeySet(), lost).stream()
                .allMatch(node -> packetsSince(earlier, node) - waiting >= JOINS_NEEDED);
    return complete ? Optional.empty() : Optional.of(Obstacle.JOIN_MISSING);
  }

  /** Counts a node's new packets. All active links carry the same packets, so take the maximum. */
  private long packetsSince(TotemCounters earlier, NodeName node) {
    return packets.row(node).entrySet().stream()
        .mapToLong(link ->
            link.getValue()
                - earlier.packets.row(node).getOrDefault(link.getKey(), link.getValue()))
        .max()
        .orElse(0);
  }
}
