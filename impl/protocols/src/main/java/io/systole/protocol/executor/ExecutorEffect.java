package io.systole.protocol.executor;

import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.AgentName;
import io.systole.kernel.Durable;
import io.systole.kernel.Epoch;
import java.util.Optional;

/** The commands of a node's executor to its shell. */
public sealed interface ExecutorEffect {

  /**
   * Store the state of a resource, or delete it if empty. It must be durable before an agent runs,
   * because an order must not run twice. It must also be durable before a result is reported,
   * because the coordinator relies on it.
   */
  record RememberResource(String id, Optional<ManagedResource> resource)
      implements ExecutorEffect, Durable {}

  /** Remember whose orders are obeyed, for the same reasons. */
  record RememberEpoch(Epoch epoch) implements ExecutorEffect, Durable {}

  /**
   * Remember that an order was taken, for the same reasons.
   *
   * @param callId the call that it became, and the greatest that was given
   */
  record RememberOrder(TransitionKey key, long callId) implements ExecutorEffect, Durable {}

  /** Remember all orders that count as taken, when one no longer does. */
  record RememberReceived(ReceivedOrders received, long lastCallId)
      implements ExecutorEffect, Durable {}

  /**
   * Run the agent; {@link ExecutorEvent.Ended} reports how it ended.
   *
   * @param startedFenceDevice whether the resource is a fence device that was started
   */
  record Run(Call call, boolean startedFenceDevice) implements ExecutorEffect {}

  /**
   * The agent of a call may still run for an earlier process. Run this probe, which returns after
   * it. Then report the call as {@link Outcome#INTERRUPTED}.
   *
   * @param probe has the id of that call
   */
  record Await(Call probe) implements ExecutorEffect {}

  /** Kill the agent of a call; {@link ExecutorEvent.Ended} still comes. */
  record Kill(long callId) implements ExecutorEffect {}

  /** Start the timer for the next run of a recurring call. */
  record SetTimer(long callId, long delayMillis) implements ExecutorEffect {}

  record CancelTimer(long callId) implements ExecutorEffect {}

  /** Watch the processes or the unit of a resource, in place of any earlier watch on it. */
  record Watch(String resource, AgentName agent) implements ExecutorEffect {}

  record Unwatch(String resource) implements ExecutorEffect {}

  /** Report the result of an operation to the subscribers. */
  record Tell(Entry entry) implements ExecutorEffect {}

  /**
   * Report a failure that is met by another try. It is in no history.
   *
   * @param failures how many in a row there are now
   */
  record TellTolerated(Entry entry, long failures) implements ExecutorEffect {}

  /** Report to the subscribers that a resource's history was deleted. */
  record TellForgotten(String resource, String transitionKey) implements ExecutorEffect {}
}
