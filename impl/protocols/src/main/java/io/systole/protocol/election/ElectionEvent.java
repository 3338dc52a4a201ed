package io.systole.protocol.election;

import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;

/** The inputs of an election. */
public sealed interface ElectionEvent {

  /** The engine reports a new view of the controllers. */
  record ViewChanged(View view) implements ElectionEvent {}

  /** A vote arrived in agreed order, possibly from this node. */
  record VoteDelivered(NodeName sender, Vote vote) implements ElectionEvent {}

  /** This node has learned of an epoch from a source other than a vote. */
  record EpochSeen(Epoch epoch) implements ElectionEvent {}

  /** Nodes that are still missing have had time enough to start. */
  record DeadtimePassed() implements ElectionEvent {}

  /** The timeout for the missing votes has expired. */
  record VotesOverdue() implements ElectionEvent {}

  /** This node requests a new election in the same view, such as when the DC is silent. */
  record ElectionCalled() implements ElectionEvent {}
}
