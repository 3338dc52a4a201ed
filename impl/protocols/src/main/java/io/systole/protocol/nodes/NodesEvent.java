package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The inputs of {@link Nodes}. */
public sealed interface NodesEvent {

  // Events of the join rounds.

  record ViewChanged(View view, ExpectedNodeStates expected) implements NodesEvent {}

  /** This controller has rejoined the other controllers, and may have missed rounds. */
  record GroupsReentered() implements NodesEvent {}

  /** This node leads a new round. The peers are the other members of the view. */
  record EpochOpened(ImmutableSortedSet<NodeName> peers) implements NodesEvent {}

  /**
   * The state of the join after an event.
   *
   * @param round the round that this node leads
   * @param offer the round in which this node takes part
   * @param members the members of the view
   */
  record JoinObserved(
      Optional<Epoch> round,
      Optional<Epoch> offer,
      ImmutableSortedSet<NodeName> members,
      boolean fencer)
      implements NodesEvent {}

  record JoinConfirmed(NodeName node) implements NodesEvent {}

  /**
   * This node, as the DC, has completed a round.
   *
   * @param confirmed the nodes that have confirmed their join
   * @param confirmedOff the nodes that an administrator has declared to be powered off
   * @param recorded the cluster nodes that have a state in the CIB
   */
  record RoundCompleted(
      Epoch epoch,
      View view,
      ImmutableSortedSet<NodeName> confirmed,
      ImmutableSortedSet<NodeName> confirmedOff,
      ImmutableSortedSet<NodeName> recorded,
      ExpectedNodeStates expected,
      long holdLimit)
      implements NodesEvent {}

  record SteppedDown() implements NodesEvent {}

  record HoldPassed() implements NodesEvent {}

  record ReturnLimitPassed(NodeName node) implements NodesEvent {}

  /** An operation's result from this member is late, or the member's controller is silent. */
  record MemberOverdue(NodeName node) implements NodesEvent {}

  /**
   * Reports the nodes' faults. The DC sends this event only when the CIB has all the DC's edits.
   *
   * @param recorded maps each node of the view to its fault in the CIB; an empty text if none
   * @param reported maps each node to the fault that the node reports about its own daemons
   */
  record FaultsObserved(
      ImmutableSortedSet<NodeName> members,
      ImmutableSortedMap<NodeName, String> recorded,
      ImmutableSortedMap<NodeName, String> reported)
      implements NodesEvent {}

  // Events that can start a fencing.

  /**
   * The running plan's next action is a fencing or an unfencing.
   *
   * @param empty whether the target is a remote node that certainly runs no resources
   */
  record FencingPlanned(
      NodeName target, PlannedFencingInProgress task, boolean empty, FencingContext situation)
      implements NodesEvent {}

  /**
   * This node leads a round, and its replica reports that the previous term has ended.
   *
   * @param term the number of the ended term
   * @param loss the lost nodes, as this node's CIB shows them
   */
  record TermEnded(Epoch round, long term, NodeLossFacts loss, FencingContext situation)
      implements NodesEvent {}

  /** The final wait for the missing votes of an election has ended. */
  record LastCallPassed(
      ImmutableSortedSet<NodeName> members,
      ImmutableSortedSet<NodeName> voters,
      FencingContext situation)
      implements NodesEvent {}

  /**
   * An administrator has corrected the fence devices, so the DC should retry fencing. The CIB can't
   * change until the lost nodes are fenced, so the new devices go straight to the fencer.
   *
   * @param absent the nodes that can't be reached and have not shut down cleanly
   * @param plannable whether the unchanged CIB has a fence device; without one, no plan fences
   */
  record DevicesCorrected(
      ImmutableSortedSet<NodeName> absent, boolean plannable, FencingContext situation)
      implements NodesEvent {}

  // Events of the DC election.

  /** In the DC election, a round of voting has ended, a new one has begun, or both. */
  record VotingChanged(boolean ended, boolean begun) implements NodesEvent {}

  record SilencePassed() implements NodesEvent {}

  // Events that affect running fencings.

  /** The running plan has sent its first batch of orders. */
  record PlanStarted() implements NodesEvent {}

  record FencerConnected(FencingContext situation) implements NodesEvent {}

  record FencerLost() implements NodesEvent {}

  record FencingOverdue(NodeName target) implements NodesEvent {}

  /** The fencer has declined the request for an early fencing. */
  record EarlyFencingDeclined(Epoch epoch, NodeName target, FencingContext situation)
      implements NodesEvent {}

  /** The fencer has answered this controller's request. This node need not be the DC any more. */
  record FenceEnded(
      Epoch epoch,
      NodeName target,
      String action,
      boolean succeeded,
      boolean remote,
      long nowSeconds)
      implements NodesEvent {}

  /**
   * The fencer reports that a peer was fenced, whoever requested the fencing.
   *
   * @param asOf the epoch of the request, if it is known
   * @param own whether this controller might be the requester; a requester also gets {@link
   *     FenceEnded}
   * @param reachable whether the target is in the view
   */
  record PeerFenced(
      NodeName target, Optional<Epoch> asOf, boolean own, boolean remote, boolean reachable)
      implements NodesEvent {}

  /**
   * Reports how often a node was fenced lately. {@code lately} counts the fencings within {@code
   * fencing-hold-period} or the fencings in a row, whichever is more.
   */
  record FencingsCounted(NodeName target, int lately) implements NodesEvent {

    /** Counts the fencings within the period. Fencings at the same moment count as one. */
    public static FencingsCounted within(NodeName target, List<Duration> ago, Duration period) {
      return new FencingsCounted(
          target, (int) ago.stream().distinct().filter(one -> one.compareTo(period) <= 0).count());
    }

    public FencingsCounted orInARow(long inARow) {
      return new FencingsCounted(target, (int) Math.max(lately, inARow));
    }
  }
}
