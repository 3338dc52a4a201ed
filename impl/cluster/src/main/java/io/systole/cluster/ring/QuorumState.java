package io.systole.cluster.ring;

/**
 * The quorum state that an engine reports for a ring.
 *
 * @param quorate whether the ring's nodes may act for the whole cluster
 * @param quorum the number of nodes that a quorum needs
 */
public record QuorumState(boolean quorate, int quorum) {

  /** Merges two nodes' reports: quorate only if both are, and the larger quorum size counts. */
  QuorumState and(QuorumState other) {
    return new QuorumState(quorate && other.quorate, Math.max(quorum, other.quorum));
  }
}
