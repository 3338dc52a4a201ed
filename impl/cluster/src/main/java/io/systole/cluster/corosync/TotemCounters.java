package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import java.util.Optional;
import java.util.Set;

/**
 * A reading of Corosync's statistics. While a ring forms, each live node sends join messages, but
 * Corosync does not report which nodes did. Two readings reveal it: if only join messages were
 * handled between them, then every node that sent a packet has sent a join message.
 *
 * @param packets the number of packets received, by node and network link
 * @param joinsSent the number of join messages sent; each also arrives at its sender
 * @param disturbances the number of messages other than join messages, plus the number of state
 *     changes at which Corosync forgets the join messages
 * @param rings the number of rings formed
 */
public record TotemCounters(
    ImmutableTable<NodeName, Integer, Long> packets,
    long joinsSent,
    long joinsReceived,
    long disturbances,
    long rings) {
  /** How often each node must ask to join the ring: twice, as counters are not read atomically. */
  public static final int JOINS_NEEDED = 2;

  /** Why Corosync must not be forced to complete the new ring. */
  public enum Obstacle {
    RING_CHANGED,
    TARGET_ANSWERS,
    JOIN_MISSING
  }

  /**
   * Returns why Corosync must not be forced to complete the new ring, or empty if that ring would
   * lack exactly the lost nodes. (Spec: {@code EvidenceNode!GatherEnded}.)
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
    // Corosync counts a packet before processing it. The senders of the unprocessed packets are
    // unknown, so subtract all these packets from each node's count.
    long waiting = Math.max(0, sent + arrived - (joinsReceived - earlier.joinsReceived));
    boolean complete =
        disturbances == earlier.disturbances
            && sent >= JOINS_NEEDED
            && Sets.difference(packets.rowKeySet(), lost).stream()
                .allMatch(node -> packetsSince(earlier, node) - waiting >= JOINS_NEEDED);
    return complete ? Optional.empty() : Optional.of(Obstacle.JOIN_MISSING);
  }

  /** Counts a node's new packets. Each goes over every active network link, so take the maximum. */
  private long packetsSince(TotemCounters earlier, NodeName node) {
    return packets.row(node).entrySet().stream()
        .mapToLong(link ->
            link.getValue()
                - earlier.packets.row(node).getOrDefault(link.getKey(), link.getValue()))
        .max()
        .orElse(0);
  }
}
