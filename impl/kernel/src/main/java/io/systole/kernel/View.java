package io.systole.kernel;

import com.google.common.collect.ImmutableSortedSet;

/**
 * The membership, as a daemon's engine reports it.
 *
 * <p>A view has two separate facts: which nodes can be reached, and on which of these nodes the
 * process of this group takes part. A node whose controller was killed and is restarting is not a
 * member, but it is not lost either.
 *
 * @param id the view's id; the order of messages is agreed within a view, not across views
 * @param nodes the nodes that this node can reach, itself included
 * @param members the nodes of {@code nodes} whose process has joined this group
 * @param quorum how many nodes are needed to be quorate
 * @param quorate whether {@code nodes} may act for the whole cluster
 */
public record View(
    ViewId id,
    ImmutableSortedSet<NodeName> nodes,
    ImmutableSortedSet<NodeName> members,
    int quorum,
    boolean quorate) {

  public View {
    if (!nodes.containsAll(members)) {
      throw new IllegalArgumentException(
          "view " + id + " has members " + members + " outside of its nodes " + nodes);
    }
  }
}
