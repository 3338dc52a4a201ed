package io.systole.protocol.election;

import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SendingEffect;

/** The commands of an election to its shell. */
public sealed interface ElectionEffect {

  /** Send the vote to all members, including this node. */
  record CastVote(Vote vote) implements ElectionEffect, SendingEffect {}

  /** Report {@link ElectionEvent.DeadtimePassed} after the wait for starting nodes. */
  record StartDeadtime() implements ElectionEffect {}

  record CancelDeadtime() implements ElectionEffect {}

  /** Report {@link ElectionEvent.VotesOverdue} after a timeout. */
  record StartVotesTimer() implements ElectionEffect {}

  record CancelVotesTimer() implements ElectionEffect {}

  /**
   * Accept {@code dc} as the DC.
   *
   * @param greatest the greatest epoch that any member has seen; the DC's first epoch is greater
   */
  record DeclareWinner(NodeName dc, Epoch greatest) implements ElectionEffect {}
}
