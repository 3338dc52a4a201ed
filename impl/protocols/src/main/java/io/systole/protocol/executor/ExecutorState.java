package io.systole.protocol.executor;

import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The state of a node's executor.
 *
 * @param epoch the greatest epoch seen; orders of a lesser epoch are refused
 * @param lastCallId the greatest {@link Call#id} assigned so far
 * @param limit how many probes may run at once. The DC normally limits other orders itself; if the
 *     DC runs an older release that does not, those orders count here too
 */
public record ExecutorState(
    Epoch epoch,
    long lastCallId,
    int limit,
    ReceivedOrders received,
    ResourceTable resources,
    ResourceWatchState watches) {

  /** The most orders that may wait for one resource. A DC sends only a few at a time. */
  public static final int MAX_WAITING = 64;

  /** The most resources that one executor tracks. */
  public static final int MAX_RESOURCES = 100_000;

  /** An executor that knows nothing yet. */
  public static ExecutorState initial(Epoch epoch, int limit) {
    return new ExecutorState(
        epoch, 0, limit, ReceivedOrders.NOTHING, ResourceTable.EMPTY, ResourceWatchState.NONE);
  }

  public ExecutorState {
    if (limit < 1) {
      throw new IllegalArgumentException("at least one call may run at a time, not " + limit);
    }
  }

  public long running() {
    return resources.queues().running();
  }

  /** How many resources are possibly active on the node. */
  public long held() {
    return resources.values().stream().filter(ManagedResource::isHeld).count();
  }

  /** How many resources have a queued operation that could make them active. */
  public long due() {
    return resources.values().stream().filter(ManagedResource::isDue).count();
  }

  /** Whether a non-recurring operation that a DC has ordered is running or waiting. */
  public boolean isBusy() {
    return resources.values().stream()
        .flatMap(resource -> resource.active().stream())
        .anyMatch(call -> !call.operation().isRecurring() && !call.isReprobe());
  }

  /** Whether the executor has restarted, and is still probing its resources again. */
  public boolean isReprobing() {
    return resources.values().stream()
        .flatMap(resource -> resource.active().stream())
        .anyMatch(Call::isReprobe);
  }

  /** The resource whose running call has this id. */
  public Optional<ManagedResource> running(long callId) {
    for (ManagedResource resource : resources.ofCall(callId)) {
      if (resource.running().isPresent() && resource.running().get().id() == callId) {
        return Optional.of(resource);
      }
    }
    return Optional.empty();
  }

  /** The monitor that runs early when the resource's process ends; empty if not watched. */
  public Optional<Call> watchedBy(String resource) {
    return Optional.ofNullable(resources.get(resource)).flatMap(watches::monitor);
  }

  /** A fresh state with only the claims on the resources whose ids match {@code kept}. */
  public ExecutorState onlyClaims(Predicate<String> kept) {
    ExecutorState left = initial(new Epoch(0, epoch.coordinator()), limit);
    for (ManagedResource resource : resources.values()) {
      left = kept.test(resource.id()) ? left.with(resource.onlyClaim()) : left;
    }
    return left;
  }

  ExecutorState with(ResourceWatchState newWatches) {
    return new ExecutorState(epoch, lastCallId, limit, received, resources, newWatches);
  }

  ExecutorState with(Epoch newEpoch) {
    return new ExecutorState(newEpoch, lastCallId, limit, received, resources, watches);
  }

  ExecutorState with(ManagedResource resource) {
    return resource.isForgettable() ? without(resource.id()) : with(resources.with(resource));
  }

  ExecutorState with(ResourceTable changed) {
    return new ExecutorState(epoch, lastCallId, limit, received, changed, watches);
  }

  ExecutorState took(TransitionKey key) {
    return new ExecutorState(epoch, lastCallId + 1, limit, received.with(key), resources, watches);
  }

  public ExecutorState withLastCall(long callId) {
    return new ExecutorState(epoch, callId, limit, received, resources, watches);
  }

  ExecutorState without(String resource) {
    return with(resources.without(resource));
  }

  ExecutorState with(ReceivedOrders newReceived) {
    return new ExecutorState(epoch, lastCallId, limit, newReceived, resources, watches);
  }
}
