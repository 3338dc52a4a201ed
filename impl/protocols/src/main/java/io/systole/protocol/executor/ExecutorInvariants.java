package io.systole.protocol.executor;

import static com.google.common.collect.Iterables.all;
import static io.systole.kernel.Invariants.invariant;
import static java.util.Objects.requireNonNull;

import io.systole.kernel.Invariants;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The invariants of an executor. They are checked after every run of a monitor, so they avoid
 * streams for speed.
 */
public final class ExecutorInvariants {

  private ExecutorInvariants() {}

  public static final Invariants<ExecutorState> ALL =
      Invariants.<ExecutorState>of(
              invariant(
                  "RunningWithinLimit",
                  state -> state.resources().queues().areWithin(state.limit())),
              invariant("NothingWaitsWithoutCause", ExecutorInvariants::nothingWaitsWithoutCause),
              invariant("EachHintHasItsMonitor", ExecutorInvariants::eachHintHasItsMonitor),
              invariant(
                  "ResourcesAreBounded",
                  state -> state.resources().size() <= ExecutorState.MAX_RESOURCES))
          .andOfEachPart(
              ExecutorInvariants::changedResources,
              List.of(
                  invariant("CallOnce", each((_, resource) -> eachCallOnce(resource))),
                  invariant(
                      "CallIdsWereGiven",
                      eachCall((state, call) -> call.id() >= 1 && call.id() <= state.lastCallId())),
                  invariant(
                      "NoReplacedCoordinatorIsObeyed", each(ExecutorInvariants::waitingAreCurrent)),
                  invariant(
                      "NoEpochIsAheadOfTheSeen",
                      eachCall((state, call) -> call.epoch().compareTo(state.epoch()) <= 0)),
                  invariant("QueuesAreBounded", each((_, resource) -> isBounded(resource))),
                  invariant(
                      "OnlyRecurringRecurs", each((_, resource) -> onlyRecurringRecurs(resource))),
                  invariant(
                      "NothingRecursBeyondAStop",
                      each((_, resource) -> nothingRecursBeyondAStop(resource))),
                  invariant(
                      "NothingIsKeptForNothing",
                      each((_, resource) -> !resource.isForgettable()))));

  private static Predicate<ExecutorState> each(BiPredicate<ExecutorState, ManagedResource> holds) {
    return state -> all(state.resources().values(), resource -> holds.test(state, resource));
  }

  private static Predicate<ExecutorState> eachCall(BiPredicate<ExecutorState, Call> holds) {
    return each((state, resource) ->
        all(resource.active(), call -> holds.test(state, call))
            && all(resource.recurring().values(), again -> holds.test(state, again.call())));
  }

  /**
   * Returns the state with only those resources whose invariants must be checked again. These are
   * the changed resources, or all resources after a new epoch or a lower last call id.
   */
  private static ExecutorState changedResources(ExecutorState before, ExecutorState after) {
    if (!after.epoch().equals(before.epoch()) || after.lastCallId() < before.lastCallId()) {
      return after;
    }
    ResourceTable changed = ResourceTable.EMPTY;
    for (String id : after.resources().changed()) {
      ManagedResource now = after.resources().get(id);
      changed = now == null ? changed : changed.with(now);
    }
    return after.with(changed);
  }

  private static boolean nothingWaitsWithoutCause(ExecutorState state) {
    return state.resources().nextToRun(state.limit()).isEmpty();
  }

  private static boolean eachHintHasItsMonitor(ExecutorState state) {
    return all(
        state.watches().hints().keySet(),
        id ->
            state
                .watchedBy(id)
                .filter(call -> requireNonNull(state.resources().get(id)).isActive(call.id()))
                .isPresent());
  }

  private static boolean eachCallOnce(ManagedResource resource) {
    Set<Long> ids = new LinkedHashSet<>();
    return all(resource.active(), call -> ids.add(call.id()));
  }

  private static boolean waitingAreCurrent(ExecutorState state, ManagedResource resource) {
    return all(resource.waiting(), call -> call.again() || call.epoch().equals(state.epoch()));
  }

  private static boolean isBounded(ManagedResource resource) {
    return resource.waiting().size() <= 2 * ExecutorState.MAX_WAITING
        && resource.recurring().size() <= ExecutorState.MAX_WAITING;
  }

  private static boolean onlyRecurringRecurs(ManagedResource resource) {
    return all(
            resource.recurring().entrySet(),
            e -> e.getKey().isRecurring() && e.getValue().call().operation().equals(e.getKey()))
        && all(resource.history().recurring().keySet(), OperationKey::isRecurring)
        && resource.history().last().filter(e -> e.order().operation().isRecurring()).isEmpty()
        && all(
            resource.active(),
            call ->
                !call.operation().isRecurring()
                    || (resource.unwanted() && resource.running().filter(call::equals).isPresent())
                    || resource.recurring().containsKey(call.operation()));
  }

  /** Whether every recurring call is newer than every running or waiting stop. */
  private static boolean nothingRecursBeyondAStop(ManagedResource resource) {
    return all(
        resource.active(),
        call ->
            !call.operation().isStop()
                || all(resource.recurring().values(), again -> again.call().id() > call.id()));
  }
}
