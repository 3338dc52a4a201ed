package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;

/** The inputs of a node's executor. */
public sealed interface ExecutorEvent {

  /** A DC has announced its epoch to all nodes. */
  record EpochSeen(Epoch epoch) implements ExecutorEvent {}

  /**
   * A DC orders an operation.
   *
   * @param atMillis the current time, since 1970
   */
  record Ordered(Epoch epoch, OperationOrder order, long atMillis) implements ExecutorEvent {}

  /** A DC cancels a recurring operation. */
  record CancelOrdered(Epoch epoch, String resource, OperationKey operation)
      implements ExecutorEvent {}

  /** A DC orders the deletion of a resource's history. */
  record ForgetOrdered(Epoch epoch, TransitionKey key, String resource) implements ExecutorEvent {}

  /**
   * A clean-up has removed a failure from the CIB.
   *
   * @param changedSeconds the failure's time ({@code last-rc-change}). The call id alone is
   *     ambiguous, since all results of a recurring call share it.
   */
  record FailureCleaned(String resource, long callId, long changedSeconds)
      implements ExecutorEvent {}

  /**
   * The agent of a call has ended.
   *
   * @param startedMillis when the agent began, since 1970
   * @param tookMillis how long the agent ran
   */
  record Ended(long callId, Outcome outcome, long startedMillis, long tookMillis)
      implements ExecutorEvent {}

  /** It is time to repeat a recurring call. */
  record TimerFired(long callId) implements ExecutorEvent {}

  /**
   * The configuration asks to watch the processes of exactly these primitives for crashes.
   *
   * @param resources the ids of the primitives, without instance numbers
   */
  record WatchesWanted(ImmutableSortedSet<String> resources) implements ExecutorEvent {}

  /**
   * A process or the systemd unit of a watched resource has ended.
   *
   * @param evidence a text such as "process 812 has ended"; empty if the watch found no process
   */
  record Hinted(String resource, String evidence) implements ExecutorEvent {}

  /**
   * The executor has restarted with its stored state. No agent of the earlier process is still
   * running. Anything may have happened to the resources meanwhile.
   *
   * @param atMillis the current time, since 1970
   */
  record Restarted(long atMillis) implements ExecutorEvent {}

  /**
   * A cluster node (the host) has newly connected to this executor, which is on a remote node.
   *
   * @param epoch the host's epoch. A new connection resets the executor, so this value replaces the
   *     executor's epoch without any comparison
   * @param lastCallId the greatest call id that the CIB has for the remote node
   */
  record Joined(Epoch epoch, long lastCallId) implements ExecutorEvent {}

  /** The host has lost its connection to a remote node. */
  record ConnectionLost(long atMillis) implements ExecutorEvent {}

  /**
   * The executor has restarted, and its agents run on a remote node. So agents from before the
   * restart might still be running, unlike after {@link Restarted}.
   */
  record Reconnected(long atMillis) implements ExecutorEvent {}
}
