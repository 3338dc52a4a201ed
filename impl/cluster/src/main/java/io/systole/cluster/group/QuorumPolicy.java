package io.systole.cluster.group;

/**
 * The rule by which the nodes of a view may act for the whole cluster.
 *
 * @param expectedVotes the number of nodes in the cluster; each has one vote
 * @param twoNode whether either of two nodes may act alone; fencing then decides between them
 * @param waitForAll whether a starting node needs to see all nodes at once before it has quorum.
 *     Meeting a node that has seen them all is enough too. Without this wait, one of two nodes
 *     could boot alone and start every resource a second time.
 */
public record QuorumPolicy(int expectedVotes, boolean twoNode, boolean waitForAll) {

  /** The most nodes a cluster may have. */
  public static final int MAX_VOTES = 128;

  public QuorumPolicy {
    if (expectedVotes < 1 || expectedVotes > MAX_VOTES) {
      throw new IllegalArgumentException(
          "expected-votes is " + expectedVotes + "; give a number from 1 to " + MAX_VOTES);
    }
    if (twoNode && expectedVotes != 2) {
      throw new IllegalArgumentException(
          "two-node mode needs expected-votes=\"2\", not " + expectedVotes);
    }
  }

  public static QuorumPolicy majority(int expectedVotes) {
    return new QuorumPolicy(expectedVotes, false, false);
  }

  /** The quorum settings with which a node starts, before it merges them with its peers'. */
  AnnouncedQuorumSettings claim() {
    return new AnnouncedQuorumSettings(expectedVotes, twoNode, !waitForAll);
  }
}
