package io.systole.protocol.executor;

import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * All that a node's executor knows.
 *
 * @param epoch the greatest that was seen; orders of a lesser one are refused
 * @param lastCallId the greatest {@link Call#id} that was given
 * @param limit how many calls may run at one time for which no DC has kept a place
 * @param resources by id
 */
public record ExecutorState(
    Epoch epoch,
    long lastCallId,
    int limit,
    ReceivedOrders received,
    ResourceTable resources,
    Watches watches) {

  /** Orders of one resource that may wait; a coordinator has few under way for each. */
  public static final int MAX_WAITING = 64;

  /** Resources of one node that are kept track of. */
  public static final int MAX_RESOURCES = 100_000;

  /** An executor that knows nothing yet. */
  public static ExecutorState initial(Epoch epoch, int limit) {
    return new ExecutorState(
        epoch, 0, limit, ReceivedOrders.NOTHING, ResourceTable.EMPTY, Watches.NONE);
  }

  public ExecutorState {
    if (limit < 1) {
      throw new IllegalArgumentException("at least one call may run at a time, not " + limit);
    }
  }

  /** How many calls run. */
  public long running() {
    return resources.queues().running();
  }

  /** How many resources may be active on the node. */
  public long held() {
    return resources.values().stream().filter(ManagedResource::isHeld).count();
  }

  /** How many resources may become active without a further order. */
  public long due() {
    return resources.values().stream().filter(ManagedResource::isDue).count();
  }

  /** Whether operations run or wait that are done once, and whose end somebody waits for. */
  public boolean isBusy() {
    return resources.values().stream()
        .flatMap(resource -> resource.active().stream())
        .anyMatch(call -> !call.operation().isRecurring() && !call.isReprobe());
  }

  /** Whether a history may be outdated, because its reprobe has not ended. */
  public boolean isReprobing() {
    return resources.values().stream()
        .flatMap(resource -> resource.active().stream())
        .anyMatch(Call::isReprobe);
  }

  /** The resource of which {@code callId} runs. */
  public Optional<ManagedResource> running(long callId) {
    for (ManagedResource resource : resources.ofCall(callId)) {
      if (resource.running().isPresent() && resource.running().get().id() == callId) {
        return Optional.of(resource);
      }
    }
    return Optional.empty();
  }

  /** The monitor that a hint about this resource would run; empty if it is not watched. */
  public Optional<Call> watchedBy(String resource) {
    return Optional.ofNullable(resources.get(resource)).flatMap(watches::monitor);
  }

  /** The state of an executor that knows only the claims on these resources. */
  public ExecutorState onlyClaims(Predicate<String> kept) {
    ExecutorState left = initial(new Epoch(0, epoch.coordinator()), limit);
    for (ManagedResource resource : resources.values()) {
      left = kept.test(resource.id()) ? left.with(resource.onlyClaim()) : left;
    }
    return left;
  }

  ExecutorState with(Watches newWatches) {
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

  /** With one more order taken; its call is the last. */
  ExecutorState took(TransitionKey key) {
    return new ExecutorState(epoch, lastCallId + 1, limit, received.with(key), resources, watches);
  }

  /** The next call has a greater id than this. */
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
