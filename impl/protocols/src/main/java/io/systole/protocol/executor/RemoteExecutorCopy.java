package io.systole.protocol.executor;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.OcfResult;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Maintains a copy of a remote executor's state on the <i>host</i>, the cluster node that is
 * connected to the remote node. An order enters the copy as soon as the host sends it. So the DC
 * knows that the operation might begin, even if the remote node has not answered yet.
 */
public final class RemoteExecutorCopy {

  private RemoteExecutorCopy() {}

  /** Records in the host's copy of the remote executor's state that an order was sent. */
  public static ExecutorState presuming(ExecutorState copy, OperationOrder order, long atMillis) {
    // Apply the order to the host's copy, but under the copy's own epoch. A newer epoch would
    // cancel the copy's waiting calls, although the remote node might already have begun them.
    return new ExecutorMachine()
        .step(copy, new ExecutorEvent.Ordered(copy.epoch(), order, atMillis))
        .state();
  }

  /** Returns the orders that still await a result, and the orders of all recurring operations. */
  public static Stream<OperationOrder> orders(ExecutorState copy) {
    return copy.resources().values().stream()
        .flatMap(resource ->
            Stream.concat(
                resource.unreported(),
                resource.recurring().values().stream().map(RecurringCall::call)))
        .map(Call::order);
  }

  /**
   * Returns the results that the host has missed: those in {@code now} but not in {@code before}.
   * If an unfinished order of {@code before} is missing in {@code now}, it is reported as
   * cancelled.
   */
  public static ImmutableList<RecordedResult> missed(ExecutorState before, ExecutorState now) {
    Stream<RecordedResult> results =
        now.resources().values().stream()
            .flatMap(resource -> newResults(known(before, resource), resource));
    Stream<RecordedResult> others =
        before.resources().values().stream()
            .flatMap(resource ->
                resource.unreported().flatMap(call -> end(call, known(now, resource)).stream()));
    return Stream.concat(results, others).collect(toImmutableList());
  }

  private static ManagedResource known(ExecutorState state, ManagedResource like) {
    return Optional.ofNullable(state.resources().get(like.id()))
        .orElse(ManagedResource.unknown(like.id(), like.agent()));
  }

  private static Stream<RecordedResult> newResults(ManagedResource before, ManagedResource now) {
    return results(now)
        .filter(entry -> results(before).noneMatch(entry::equals))
        .distinct()
        .sorted(Comparator.comparingLong(entry -> entry.times().changedMillis()));
  }

  /**
   * Makes up the result of a call that the remote executor has no record of, since the DC still
   * waits for one. A finished notification counts as successful, any other call as canceled.
   */
  private static Optional<RecordedResult> end(Call call, ManagedResource now) {
    TransitionKey key = call.order().key();
    if (now.has(key) || results(now).anyMatch(entry -> entry.order().key().equals(key))) {
      return Optional.empty();
    }
    boolean notified = now.history().notified().equals(Optional.of(key));
    Outcome outcome = notified ? new Outcome(OcfResult.OK, Outcome.DONE, "") : Outcome.NEVER_BEGUN;
    return Optional.of(call.unrun(outcome));
  }

  private static Stream<RecordedResult> results(ManagedResource resource) {
    History history = resource.history();
    return Stream.concat(
        Stream.concat(history.failure().stream(), history.last().stream()),
        history.recurring().values().stream());
  }
}
