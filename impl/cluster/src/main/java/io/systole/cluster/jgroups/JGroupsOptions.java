package io.systole.cluster.jgroups;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cluster.group.QuorumPolicy;
import io.systole.kernel.NodeName;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * The settings of the embedded engine.
 *
 * @param self this node, one of {@code members}
 * @param cluster the cluster's name; nodes with another cluster name are ignored
 * @param key the secret that all nodes share
 * @param quorum the rule for the quorum
 * @param members the address at which each node listens
 * @param silence the time after which a silent node counts as lost; a node whose process has ended
 *     is lost at once
 */
public record JGroupsOptions(
    NodeName self,
    String cluster,
    ClusterKey key,
    QuorumPolicy quorum,
    ImmutableSortedMap<NodeName, InetSocketAddress> members,
    Duration silence) {

  /** The default for {@code silence}. It outlasts pauses under load, but keeps failover fast. */
  public static final Duration DEFAULT_SILENCE = Duration.ofSeconds(3);

  public JGroupsOptions {
    if (!members.containsKey(self)) {
      throw new IllegalArgumentException(
          "node " + self + " is not among the members " + members.keySet() + "; add it");
    }
  }

  InetSocketAddress address() {
    InetSocketAddress address = members.get(self);
    if (address == null) {
      throw new IllegalStateException("checked when it was made");
    }
    return address;
  }
}
