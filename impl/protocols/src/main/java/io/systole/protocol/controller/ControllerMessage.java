package io.systole.protocol.controller;

import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.election.Vote;
import io.systole.protocol.join.JoinMessage;
import io.systole.protocol.leadership.VoteReport;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The messages between controllers, in the group {@code controller}. Every member receives every
 * message.
 */
public sealed interface ControllerMessage {

  record ElectionSaid(Vote vote) implements ControllerMessage {}

  /**
   * A message of the join, which begins a round.
   *
   * @param report the sender's record of which node holds whose vote; only in a join request, and
   *     only if the sender keeps such a record
   * @param keepers the replicas that count in the term; only in an acknowledgement, and only if the
   *     DC and all members keep such a record
   */
  record JoinSaid(JoinMessage message, Optional<VoteReport> report, Optional<Keepers> keepers)
      implements ControllerMessage {

    public JoinSaid(JoinMessage message) {
      this(message, Optional.empty(), Optional.empty());
    }
  }

  /** The sender has handed votes over to another holder, and has stored that change. */
  record VotesMoved(VoteReport report) implements ControllerMessage {}

  /**
   * The DC orders the node {@code to} to have its executor run an operation.
   *
   * @param operation the graph's {@code <rsc_op>}
   */
  record OperationOrdered(Epoch epoch, NodeName to, TransitionKey key, Element operation)
      implements ControllerMessage {}

  /**
   * Before a {@code migrate_to} is ordered, the members confirm the order one by one. This is the
   * DC's request to the member {@code witness}, or that member's confirmation.
   */
  record OrderWitnessed(NodeName witness, OperationOrdered order) implements ControllerMessage {}

  /**
   * An order that leaves no entry in the CIB (a cancelled monitor, a notification, a deleted
   * history) has ended on the sender's node.
   *
   * @param rc the exit status; 0 is success
   */
  record OrderEnded(Epoch epoch, TransitionKey key, int rc) implements ControllerMessage {}

  /** The DC notifies {@code to} that nothing runs there any more and that it may leave. */
  record ShutdownOrdered(Epoch epoch, NodeName to) implements ControllerMessage {}
}
