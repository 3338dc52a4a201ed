package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableTable;
import io.systole.kernel.NodeName;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Reads {@link TotemCounters} from Corosync. cmap_keys(7) describes the keys.
 *
 * @param peers the other nodes of the ring, by id
 */
record TotemStatistics(CorosyncMapConnection statistics, Map<Integer, NodeName> peers) {
  private static final int MAX_LINKS = 8;

  private static final ImmutableList<String> DISTURBANCES =
      ImmutableList.of(
          "orf_token_rx",
          "mcast_rx",
          "memb_merge_detect_rx",
          "memb_commit_token_rx",
          "token_hold_cancel_rx",
          "rx_msg_dropped",
          "consensus_timeouts",
          "commit_entered",
          "gather_entered");

  /**
   * Reads all counters. A packet count equals a count of join messages only if no other traffic
   * arrived. The counters of other traffic are read last, so that they miss nothing that the packet
   * counts include.
   */
  TotemCounters read() throws CorosyncException {
    ImmutableTable<NodeName, Integer, Long> packets = packets();
    long sent = joinsSent();
    long received = totem("memb_join_rx");
    long disturbances = 0;
    for (String name : DISTURBANCES) {
      disturbances += totem(name);
    }
    return new TotemCounters(packets, sent, received, disturbances, totem("operational_entered"));
  }

  long joinsSent() throws CorosyncException {
    return totem("memb_join_tx");
  }

  private ImmutableTable<NodeName, Integer, Long> packets() throws CorosyncException {
    ImmutableTable.Builder<NodeName, Integer, Long> found = ImmutableTable.builder();
    for (Map.Entry<Integer, NodeName> peer : peers.entrySet()) {
      String prefix = "stats.knet.node" + Integer.toUnsignedString(peer.getKey()) + ".link";
      for (int link = 0; link < MAX_LINKS; link++) {
        OptionalLong count = statistics.counter(prefix + link + ".rx_data_packets");
        if (count.isPresent()) {
          found.put(peer.getValue(), link, count.getAsLong());
        }
      }
    }
    ImmutableTable<NodeName, Integer, Long> packets = found.buildOrThrow();
    if (packets.rowKeySet().size() != peers.size()) {
      throw new CorosyncException("Corosync counts no packets per node; use the transport knet");
    }
    return packets;
  }

  private long totem(String name) throws CorosyncException {
    return statistics
        .counter("stats.srp." + name)
        .orElseThrow(() -> new CorosyncException("Corosync lacks the counter " + name));
  }
}
