package io.systole.cluster.group;

/**
 * A node's quorum settings. The nodes of a view exchange and merge their settings, so that all use
 * the same quorum rule even if their configurations differ.
 *
 * @param votes the greatest number of votes that the node has seen
 * @param twoNode whether either of two nodes may act alone
 * @param released whether the node may be quorate without first waiting for all other nodes
 */
public record AnnouncedQuorumSettings(int votes, boolean twoNode, boolean released) {

  /** Merges two nodes' settings. The stricter rule counts; one released node releases both. */
  AnnouncedQuorumSettings and(AnnouncedQuorumSettings other) {
    return new AnnouncedQuorumSettings(
        Math.max(votes, other.votes), twoNode && other.twoNode, released || other.released);
  }

  /** Adapts these settings to a view of {@code nodes} nodes: each node there has a vote. */
  AnnouncedQuorumSettings seeing(int nodes) {
    int all = Math.max(votes, nodes);
    return new AnnouncedQuorumSettings(all, twoNode && all == 2, released || nodes >= all);
  }

  public int quorum() {
    return twoNode ? 1 : votes / 2 + 1;
  }

  boolean quorate(int nodes) {
    return released && nodes >= quorum();
  }
}
