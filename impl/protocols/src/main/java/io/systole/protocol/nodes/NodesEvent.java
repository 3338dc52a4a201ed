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

  // Rounds.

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
   * This node has become the DC of a complete round.
   *
   * @param confirmedOff the nodes that an administrator has confirmed off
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

  /** An operation of the node is overdue, or its controller is silent. */
  record MemberOverdue(NodeName node) implements NodesEvent {}

  /**
   * The faults of the nodes, read once the CIB has all edits of this DC.
   *
   * @param members the members of the view
   * @param recorded by node of the view, the fault that the CIB's status shows; empty text if none
   * @param reported by node, the fault that the node itself reports about its daemons
   */
  record FaultsObserved(
      ImmutableSortedSet<NodeName> members,
      ImmutableSortedMap<NodeName, String> recorded,
      ImmutableSortedMap<NodeName, String> reported)
      implements NodesEvent {}

  // The four events that can start a fencing.

  /**
   * A plan has reached a fencing or an unfencing.
   *
   * @param empty whether the target is a remote node that is certain to hold nothing
   */
  record FencingPlanned(NodeName target, FencingTask task, boolean empty, FencingContext situation)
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
   * A change of the fence devices was requested, but can't be acknowledged until a node is fenced.
   *
   * @param absent the nodes that can't be reached and have not shut down cleanly
   * @param plannable whether the acknowledged configuration has a device, so that a plan can fence
   */
  record DevicesCorrected(
      ImmutableSortedSet<NodeName> absent, boolean plannable, FencingContext situation)
      implements NodesEvent {}

  // Elections.

  /** A round of the election has ended, has begun, or both. */
  record VotingChanged(boolean ended, boolean begun) implements NodesEvent {}

  record SilencePassed() implements NodesEvent {}

  // Fencings under way.

  /** The running plan has sent its first batch of orders. */
  record PlanStarted() implements NodesEvent {}

  record FencerConnected(FencingContext situation) implements NodesEvent {}

  record FencerLost() implements NodesEvent {}

  record FencingOverdue(NodeName target) implements NodesEvent {}

  /** The fencer has declined the request for an early fencing. */
  record EarlyFencingDeclined(Epoch epoch, NodeName target, FencingContext situation)
      implements NodesEvent {}

  /** The answer to a fencing request of this controller, even if it is not the DC any more. */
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
   * @param own whether the request may be this controller's, which also gets a {@link FenceEnded}
   * @param reachable whether the target is in the view
   */
  record PeerFenced(
      NodeName target, Optional<Epoch> asOf, boolean own, boolean remote, boolean reachable)
      implements NodesEvent {}

  /** A node's fencings within {@code fencing-hold-period}, or its consecutive ones if more. */
  record FencingsCounted(NodeName target, int lately) implements NodesEvent {

    /** Counts the fencings within the period. Simultaneous ones are one reset, and count once. */
    public static FencingsCounted within(NodeName target, List<Duration> ago, Duration period) {
      return new FencingsCounted(
          target, (int) ago.stream().distinct().filter(one -> one.compareTo(period) <= 0).count());
    }

    public FencingsCounted orInARow(long inARow) {
      return new FencingsCounted(target, (int) Math.max(lately, inARow));
    }
  }
}
