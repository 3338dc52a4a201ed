package io.systole.protocol.executor;

import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.AgentName;
import io.systole.kernel.DurableEffect;
import io.systole.kernel.Epoch;
import java.util.Optional;

/** The commands of a node's executor to its shell. */
public sealed interface ExecutorEffect {

  /**
   * Store the state of a resource, or delete the state if {@code resource} is empty. The write must
   * be durable before an agent runs, so that no order runs twice. It must also be durable before a
   * result is reported, because the DC relies on reported results.
   */
  record RememberResource(String id, Optional<ManagedResource> resource)
      implements ExecutorEffect, DurableEffect {}

  /** Store the newest epoch, so that older orders are refused after a restart too. */
  record RememberEpoch(Epoch epoch) implements ExecutorEffect, DurableEffect {}

  /**
   * Store that an order was accepted, so that it does not run again after a restart.
   *
   * @param callId the id of the order's call, which is the greatest id so far
   */
  record RememberOrder(TransitionKey key, long callId) implements ExecutorEffect, DurableEffect {}

  /** Overwrite the stored set of accepted orders. This is needed when an order is removed. */
  record RememberReceived(ReceivedOrders received, long lastCallId)
      implements ExecutorEffect, DurableEffect {}

  /**
   * Run the agent; {@link ExecutorEvent.Ended} reports how it ended.
   *
   * @param startedFenceDevice whether the resource is a fence device that this node has started. A
   *     fence device has no process to check, so this flag decides whether a probe finds it running
   */
  record Run(Call call, boolean startedFenceDevice) implements ExecutorEffect {}

  /**
   * Wait for an agent that was started before the executor's restart and is still running. Then
   * report its call as {@link Outcome#INTERRUPTED}.
   *
   * @param probe the means of waiting: this probe returns only after the old agent has ended. The
   *     probe has the id of the interrupted call.
   */
  record Await(Call probe) implements ExecutorEffect {}

  /** Kill the agent of a call; {@link ExecutorEvent.Ended} still follows. */
  record Kill(long callId) implements ExecutorEffect {}

  /** Start the timer for the next run of a recurring call. */
  record SetTimer(long callId, long delayMillis) implements ExecutorEffect {}

  record CancelTimer(long callId) implements ExecutorEffect {}

  /** Watch the processes or the systemd unit of a resource, replacing any earlier watch. */
  record Watch(String resource, AgentName agent) implements ExecutorEffect {}

  record Unwatch(String resource) implements ExecutorEffect {}

  /** Report the result of an operation to the subscribers. */
  record Tell(RecordedResult entry) implements ExecutorEffect {}

  /**
   * Report a tolerated failure, which is retried and enters no history.
   *
   * @param failures the number of consecutive failures so far
   */
  record TellTolerated(RecordedResult entry, long failures) implements ExecutorEffect {}

  /** Report to the subscribers that a resource's history was deleted. */
  record TellForgotten(String resource, String transitionKey) implements ExecutorEffect {}
}
