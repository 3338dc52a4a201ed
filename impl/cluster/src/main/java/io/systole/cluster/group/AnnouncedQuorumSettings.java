package io.systole.cluster.group;

/**
 * A node's quorum settings. The nodes of a view exchange and merge their settings, so that all use
 * the same quorum rule even if their configurations differ.
 *
 * @param votes the total number of votes in the cluster: the greatest total that the node knows
 * @param twoNode whether either of two nodes may act alone
 * @param released whether the node may have quorum; false while it still waits to see all nodes
 */
public record AnnouncedQuorumSettings(int votes, boolean twoNode, boolean released) {

  /**
   * Merges two nodes' settings. The greater number of votes wins, and two-node mode needs both. If
   * either node has finished its startup wait for all nodes, that wait ends for both.
   */
  AnnouncedQuorumSettings and(AnnouncedQuorumSettings other) {
    return new AnnouncedQuorumSettings(
        Math.max(votes, other.votes), twoNode && other.twoNode, released || other.released);
  }

  /** Adapts the settings to a view: the cluster's total of votes is at least the view's size. */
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
