package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import java.util.Optional;
import java.util.Set;

/**
 * A reading of Corosync's statistics. Corosync does not show whose join messages it has, but two
 * readings prove it: if only join messages were handled between them, a node's packets were joins.
 *
 * @param packets received, by node and link
 * @param joinsSent each also arrives at its sender
 * @param disturbances other messages, and changes of state at which Corosync forgets the joins
 * @param rings how many were formed
 */
public record TotemCounters(
    ImmutableTable<NodeName, Integer, Long> packets,
    long joinsSent,
    long joinsReceived,
    long disturbances,
    long rings) {
  /** One more than necessary, because the counters are not read at one moment. */
  public static final int JOINS_NEEDED = 2;

  /** The reasons for not ending a gather. */
  public enum Obstacle {
    RING_CHANGED,
    TARGET_ANSWERS,
    JOIN_MISSING
  }

  /**
   * Returns nothing if ending the gather now drops exactly the lost nodes. (Spec: {@code
   * EvidenceNode!GatherEnded}.)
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
    // Another thread counts the packets, so some may still wait. They could all be of one node.
    long waiting = Math.max(0, sent + arrived - (joinsReceived - earlier.joinsReceived));
    boolean complete =
        disturbances == earlier.disturbances
            && sent >= JOINS_NEEDED
            && Sets.difference(packets.rowKeySet(), lost).stream()
                .allMatch(node -> packetsSince(earlier, node) - waiting >= JOINS_NEEDED);
    return complete ? Optional.empty() : Optional.of(Obstacle.JOIN_MISSING);
  }

  /** Active links each carry a copy of a packet. */
  private long packetsSince(TotemCounters earlier, NodeName node) {
    return packets.row(node).entrySet().stream()
        .mapToLong(link ->
            link.getValue()
                - earlier.packets.row(node).getOrDefault(link.getKey(), link.getValue()))
        .max()
        .orElse(0);
  }
}
