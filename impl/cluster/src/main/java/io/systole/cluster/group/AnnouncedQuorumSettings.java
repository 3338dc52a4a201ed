package io.systole.cluster.group;

/**
 * A node's quorum settings. The nodes of a view exchange and merge their settings, so that all use
 * the same quorum rule even if their configurations differ.
 *
 * @param votes the greatest number of votes that the node has seen
 * @param twoNode whether either of two nodes may act alone
 * @param released false while the node has to see all nodes once before it can have quorum
 */
public record AnnouncedQuorumSettings(int votes, boolean twoNode, boolean released) {

  /** Merges two nodes' settings to the stricter rule, but is {@code released} if either is. */
  AnnouncedQuorumSettings and(AnnouncedQuorumSettings other) {
    return new AnnouncedQuorumSettings(
        Math.max(votes, other.votes), twoNode && other.twoNode, released || other.released);
  }

  /** Adapts these settings to a view of {@code nodes} nodes, raising the votes to that number. */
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
