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
   * A message by which the controllers join a round.
   *
   * @param report the sender's list of which node holds whose vote. Only a join request has it, and
   *     only if the sender stores such a list.
   * @param keepers the nodes whose CIB replicas count for the term. Only the DC's acknowledgment
   *     has them, and only if the DC and all members store a list of votes.
   */
  record JoinSaid(JoinMessage message, Optional<VoteReport> report, Optional<Keepers> keepers)
      implements ControllerMessage {

    public JoinSaid(JoinMessage message) {
      this(message, Optional.empty(), Optional.empty());
    }
  }

  /** The sender has handed votes over to another node, and has written that to disk. */
  record VotesMoved(VoteReport report) implements ControllerMessage {}

  /**
   * The DC orders the node {@code to} to have its executor run an operation.
   *
   * @param operation the graph's {@code <rsc_op>}
   */
  record OperationOrdered(Epoch epoch, NodeName to, TransitionKey key, Element operation)
      implements ControllerMessage {}

  /**
   * Announces a {@code migrate_to} order to the member {@code witness}, which confirms by sending
   * the message back. The DC has each member confirm in turn before the migration begins. The
   * ledger alone is not enough: its entries need no quorum, so a new DC could miss one (ADR 54).
   */
  record OrderWitnessed(NodeName witness, OperationOrdered order) implements ControllerMessage {}

  /**
   * An order has ended on the sender's node. The message is sent only for orders whose result is
   * not written to the CIB: cancellations, notifications and deletions of a history.
   *
   * @param rc the exit status; 0 is success
   */
  record OrderEnded(Epoch epoch, TransitionKey key, int rc) implements ControllerMessage {}

  /** The DC notifies {@code to} that nothing runs there any more and that it may leave. */
  record ShutdownOrdered(Epoch epoch, NodeName to) implements ControllerMessage {}
}
