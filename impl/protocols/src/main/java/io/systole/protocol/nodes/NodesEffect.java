package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import java.time.Duration;

/** The outputs of {@link Nodes}. */
public sealed interface NodesEffect {

  record Fence(Epoch epoch, NodeName target, String action, Duration timeout, Duration delay)
      implements NodesEffect {}

  /** The fencer declines this if it knows of another fencing of the target. */
  record FenceEarly(Fence fence) implements NodesEffect {}

  /** Log why a silent member is not fenced. */
  record Warn(NodeName silent, String reason) implements NodesEffect {}

  /** This DC has no quorum and could not have itself fenced. The others count on its end. */
  record StopSelf() implements NodesEffect {}

  /** Close all else that belongs to a DC. */
  record Resign() implements NodesEffect {}

  record CallElection() implements NodesEffect {}

  /** Replace a complete round by a new one. */
  record RepeatRound(Epoch round) implements NodesEffect {}

  /** A fencing may let the round begin a term. */
  record ReviewTerm() implements NodesEffect {}

  record WantPlan(String reason) implements NodesEffect {}

  /** Plan again without waiting for anything. */
  record RetryPlan(String reason) implements NodesEffect {}

  /** Pass the end of a fencing on to the plan. */
  record EndFencing(NodeName target, FencingTask task, boolean succeeded) implements NodesEffect {}

  /** The action of the running plan needs no fencing. */
  record SkipFencing(int id) implements NodesEffect {}

  /** Write the state of each cluster node, which begins the work of a DC. */
  record RecordStandings(ImmutableSortedMap<NodeName, Standing> standings) implements NodesEffect {}

  /** A change of the CIB or of node attributes. */
  sealed interface Recording extends NodesEffect {}

  /** Write why these nodes take no orders. An empty text ends a fault. */
  record RecordFaults(ImmutableSortedMap<NodeName, String> faults) implements Recording {}

  record RecordWithoutController(NodeName node) implements Recording {}

  /** The node runs nothing, and its operations have ended. */
  record RecordFenced(NodeName node) implements Recording {}

  record RecordRemoteFenced(NodeName node) implements Recording {}

  record RecordUnfenced(NodeName node, ImmutableSortedMap<String, String> digests, long nowSeconds)
      implements Recording {}

  /** A device may cut the node off even if its success is never reported. */
  record ForgetUnfencing(NodeName node) implements Recording {}

  /** Put the node in standby, because it was fenced so often. */
  record HoldBack(NodeName node, int lately) implements Recording {}

  /** The start or the end of a timer. */
  sealed interface Timing extends NodesEffect {}

  record StartHold() implements Timing {}

  record CancelHold() implements Timing {}

  record StartReturnLimit(NodeName node) implements Timing {}

  record CancelReturnLimit(NodeName node) implements Timing {}

  record StartDeadline(NodeName target) implements Timing {}

  record CancelDeadline(NodeName target) implements Timing {}

  /** The pause grows with the failures in a row. */
  record StartRetry(int failures) implements Timing {}

  record StartSilence() implements Timing {}

  record StartLastCall() implements Timing {}

  /** Cancel the timers of the silence and of the last call. */
  record CancelSilence() implements Timing {}
}
