package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import java.util.Optional;
import java.util.Set;

/**
 * One reading of Corosync's statistics, used to find out which nodes have joined a forming ring.
 *
 * <p>A node joins by sending join messages. Corosync counts network packets per sender, but join
 * messages only in total. If only join messages arrive between two readings, the packet counts show
 * who sent them.
 *
 * @param packets the number of packets received, by node and network link
 * @param joinsSent the number of join messages sent; each also arrives at its sender
 * @param disturbances counts the events that spoil this inference: any other message arrives, or
 *     Corosync changes its state and forgets the join messages
 * @param rings the number of rings formed
 */
public record TotemCounters(
    ImmutableTable<NodeName, Integer, Long> packets,
    long joinsSent,
    long joinsReceived,
    long disturbances,
    long rings) {
  /**
   * How many join messages must arrive from a node before it counts as part of a forming ring.
   * Corosync's statistics keep changing while they are read, so a count can be off by one.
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
    // Corosync may have received packets that it has not yet processed as join messages. Their
    // sender is unknown, so assume the worst for each node: that all were that node's packets.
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
