package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import java.time.Duration;

/** The outputs of {@link Nodes}. */
public sealed interface NodesEffect {

  record Fence(Epoch epoch, NodeName target, String action, Duration timeout, Duration delay)
      implements NodesEffect {}

  /** Request an early fencing. The fencer declines if it knows of another fencing of the target. */
  record FenceEarly(Fence fence) implements NodesEffect {}

  /** Log that a member blocks the DC election, and the reason why this node can't fence it. */
  record Warn(NodeName silent, String reason) implements NodesEffect {}

  /** Stop this node, because it has lost quorum and its attempt to fence itself has failed. */
  record StopSelf() implements NodesEffect {}

  /** End the DC's work in the other machines: the ledger, the plan and the proposals. */
  record Resign() implements NodesEffect {}

  record CallElection() implements NodesEffect {}

  /** Start a new round, so that a member with an overdue result reports its history again. */
  record RepeatRound(Epoch round) implements NodesEffect {}

  /** Decide again whether a term can begin, because a fencing has succeeded. */
  record ReviewTerm() implements NodesEffect {}

  record WantPlan(String reason) implements NodesEffect {}

  /** Plan again without waiting for anything. */
  record RetryPlan(String reason) implements NodesEffect {}

  record EndFencing(NodeName target, PlannedFencingInProgress task, boolean succeeded)
      implements NodesEffect {}

  /** Mark a fencing action of the running plan as done, because the target runs nothing. */
  record SkipFencing(int id) implements NodesEffect {}

  /** Write the state of each cluster node into the CIB. This is a new DC's first work. */
  record RecordStandings(ImmutableSortedMap<NodeName, NodeMembershipStatus> standings)
      implements NodesEffect {}

  /** An effect that writes to the CIB or to node attributes. */
  sealed interface Recording extends NodesEffect {}

  /** Write why these nodes take no orders. An empty text clears a fault. */
  record RecordFaults(ImmutableSortedMap<NodeName, String> faults) implements Recording {}

  record RecordWithoutController(NodeName node) implements Recording {}

  /** Record that the node is fenced: it runs nothing, and its operations have ended. */
  record RecordFenced(NodeName node) implements Recording {}

  record RecordRemoteFenced(NodeName node) implements Recording {}

  record RecordUnfenced(NodeName node, ImmutableSortedMap<String, String> digests, long nowSeconds)
      implements Recording {}

  /** Record that the node needs unfencing again. Even a failed fencing may cut off its storage. */
  record ForgetUnfencing(NodeName node) implements Recording {}

  /** Put a node in standby after too many fencings. {@code lately} is the number of fencings. */
  record HoldBack(NodeName node, int lately) implements Recording {}

  sealed interface Timing extends NodesEffect {}

  record StartHold() implements Timing {}

  record CancelHold() implements Timing {}

  record StartReturnLimit(NodeName node) implements Timing {}

  record CancelReturnLimit(NodeName node) implements Timing {}

  record StartDeadline(NodeName target) implements Timing {}

  record CancelDeadline(NodeName target) implements Timing {}

  /** Start the pause before the next fencing attempt. It grows with consecutive failures. */
  record StartRetry(int failures) implements Timing {}

  record StartSilence() implements Timing {}

  record StartLastCall() implements Timing {}

  record CancelSilence() implements Timing {}
}
