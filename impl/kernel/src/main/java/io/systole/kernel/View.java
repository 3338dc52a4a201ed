package io.systole.kernel;

import com.google.common.collect.ImmutableSortedSet;

/**
 * The membership of one group of daemons, as the engine reports it.
 *
 * <p>A view has two separate facts: which nodes can be reached, and on which of these nodes the
 * daemon has joined the group. For example, a node whose controller is restarting is not a member,
 * but is not lost either.
 *
 * @param id the view's id; the order of messages is agreed within a view, not across views
 * @param nodes the nodes that this node can reach, itself included
 * @param members the nodes of {@code nodes} whose daemon has joined the group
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
