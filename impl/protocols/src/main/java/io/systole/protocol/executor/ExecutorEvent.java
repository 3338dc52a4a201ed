package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;

/** The inputs of a node's executor. */
public sealed interface ExecutorEvent {

  /** A coordinator has made an epoch known in the group {@code epoch}. */
  record EpochSeen(Epoch epoch) implements ExecutorEvent {}

  /**
   * A coordinator wants something done.
   *
   * @param atMillis now, since 1970
   */
  record Ordered(Epoch epoch, OperationOrder order, long atMillis) implements ExecutorEvent {}

  /** A coordinator wants an operation not to be repeated any more. */
  record CancelOrdered(Epoch epoch, String resource, OperationKey operation)
      implements ExecutorEvent {}

  /** A coordinator wants all that is known of a resource to be forgotten. */
  record ForgetOrdered(Epoch epoch, TransitionKey key, String resource) implements ExecutorEvent {}

  /**
   * Somebody has removed a failure from the CIB.
   *
   * @param changedSeconds its {@code last-rc-change}: all results of a recurring call have one id
   */
  record FailureCleaned(String resource, long callId, long changedSeconds)
      implements ExecutorEvent {}

  /**
   * The agent of a call has ended.
   *
   * @param startedMillis when it had begun, since 1970
   * @param tookMillis how long it ran
   */
  record Ended(long callId, Outcome outcome, long startedMillis, long tookMillis)
      implements ExecutorEvent {}

  /** It is time to repeat a recurring call. */
  record TimerFired(long callId) implements ExecutorEvent {}

  /**
   * The configuration asks for a watch on these primitives, and on no others.
   *
   * @param resources without the number of an instance
   */
  record WatchesWanted(ImmutableSortedSet<String> resources) implements ExecutorEvent {}

  /**
   * A watch reports that a process or the unit of a resource has ended.
   *
   * @param evidence in words; empty if a new watch has merely found no process
   */
  record Hinted(String resource, String evidence) implements ExecutorEvent {}

  /**
   * The process of the executor has begun with what an earlier one remembered; no agent that the
   * earlier one had started runs any more. Anything may have happened to the resources between.
   *
   * @param atMillis now, since 1970
   */
  record Restarted(long atMillis) implements ExecutorEvent {}

  /**
   * On a remote node: a new connection has begun.
   *
   * @param epoch of its host. It counts even if it is less than an earlier one
   * @param lastCallId the greatest that the CIB has of this node
   */
  record Joined(Epoch epoch, long lastCallId) implements ExecutorEvent {}

  /** On a host that goes on with its copy of a remote node's state: that node is not reached. */
  record ConnectionLost(long atMillis) implements ExecutorEvent {}

  /**
   * As {@link Restarted}, on the host of a remote node that has no executor. The agents of the
   * earlier process may still run there.
   */
  record Reconnected(long atMillis) implements ExecutorEvent {}
}
