package io.systole.protocol.join;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;

/** The join messages between controllers. Each goes to all members, in agreed order. */
public sealed interface JoinMessage {

  /**
   * The sender asks for an offer: it has received none, cannot continue its current round, or
   * cannot accept an offer because it has seen a greater epoch.
   *
   * @param seen the greatest epoch that the sender knows of
   */
  record JoinAnnounce(Epoch seen) implements JoinMessage {}

  /** The DC offers a place in the round {@code epoch} to the nodes {@code to}. */
  record JoinOffer(Epoch epoch, ImmutableSortedSet<NodeName> to) implements JoinMessage {}

  /**
   * The sender accepts the DC's offer, and asks to join with the summary of its CIB.
   *
   * @param version the version of the controller protocol that the sender uses
   */
  record JoinRequest(Epoch epoch, HeldCib cib, int version) implements JoinMessage {}

  /** The nodes {@code to} have the CIB of this round, and should write their histories into it. */
  record JoinAck(Epoch epoch, ImmutableSortedSet<NodeName> to) implements JoinMessage {}

  /** The node {@code to} is refused. */
  record JoinNack(Epoch epoch, NodeName to, String reason) implements JoinMessage {}

  /**
   * The sender is ready for orders: it has put its whole history of operations into the CIB, where
   * the DC finds it (see docs/develop/protocols.md, "How results travel").
   */
  record JoinConfirm(Epoch epoch) implements JoinMessage {}
}
