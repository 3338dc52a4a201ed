package io.systole.protocol.executor;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.OcfResult;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads a host's copy of the state of a remote node's executor. The host needs the copy while the
 * remote node does not answer, because the DC assumes that an order that is missing from a history
 * will never begin.
 */
public final class ExecutorCopy {

  private ExecutorCopy() {}

  /** Adds an order to the copy that has been sent, and so may have begun. */
  public static ExecutorState presuming(ExecutorState copy, OperationOrder order, long atMillis) {
    // Uses the copy's epoch: a newer epoch would drop calls that may have begun by now.
    return new ExecutorMachine()
        .step(copy, new ExecutorEvent.Ordered(copy.epoch(), order, atMillis))
        .state();
  }

  /** The orders that recur, or whose result is still to come. */
  public static Stream<OperationOrder> orders(ExecutorState copy) {
    return copy.resources().values().stream()
        .flatMap(resource ->
            Stream.concat(
                resource.unreported(),
                resource.recurring().values().stream().map(Recurrence::call)))
        .map(Call::order);
  }

  /**
   * The results that a host has missed between two copies. An order that is missing from the newer
   * copy never began, and is reported as cancelled.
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

  /** Derives the result of a call that has ended without an entry in the history. */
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
