package io.systole.protocol.join;

import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;

/** The inputs of the join sequence. */
public sealed interface JoinEvent {

  /** The engine reports a new view of the controllers. All members have to join again. */
  record ViewChanged(View view) implements JoinEvent {}

  /**
   * The members of the view have elected {@code dc}.
   *
   * @param greatest the greatest epoch that any member has seen
   */
  record DcElected(NodeName dc, Epoch greatest) implements JoinEvent {}

  /** This node has learned of an epoch from a source other than an offer. */
  record EpochSeen(Epoch epoch) implements JoinEvent {}

  /** This node's CIB manager has reported the summary of its CIB. */
  record CibTold(HeldCib held) implements JoinEvent {}

  /** This node's CIB manager is unreachable. */
  record CibLost() implements JoinEvent {}

  /** A message arrived in agreed order, possibly from this node. */
  record MessageDelivered(NodeName sender, JoinMessage message) implements JoinEvent {}

  /** A request arrived from a node that the DC leaves out of its round. */
  record RequestDeclined(NodeName sender, JoinMessage.JoinRequest request, String reason)
      implements JoinEvent {}

  /** All replicas have the CIB that was chosen in the round {@code epoch}. */
  record Synchronised(Epoch epoch) implements JoinEvent {}

  record SynchroniseFailed(Epoch epoch) implements JoinEvent {}

  /** This node's CIB manager has refused the round {@code epoch}, so a new round is needed. */
  record RoundRefused(Epoch epoch) implements JoinEvent {}

  /** This node's history is in the CIB. */
  record HistoryWritten(Epoch epoch) implements JoinEvent {}

  record TimerFired(JoinTimer timer) implements JoinEvent {}

  /** The DC needs a new round after the complete round {@code epoch}, perhaps to begin a term. */
  record RoundWanted(Epoch epoch) implements JoinEvent {}
}
