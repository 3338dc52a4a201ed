package io.systole.protocol.executor;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.AgentName;
import io.systole.kernel.Epoch;
import io.systole.kernel.Step;
import io.systole.protocol.executor.ExecutorEffect.RememberEpoch;
import io.systole.protocol.executor.ExecutorEffect.RememberOrder;
import io.systole.protocol.executor.ExecutorEffect.RememberReceived;
import io.systole.protocol.executor.ExecutorEffect.RememberResource;
import io.systole.protocol.executor.ExecutorEffect.Run;
import java.util.Optional;

/**
 * Builds one step of the executor. The finished step also starts all calls whose turn has come.
 * Writes to the journal come before all other effects.
 */
final class ExecutorStepBuilder {

  private final ExecutorState before;
  private ExecutorState state;
  private boolean orderReleased;
  private final ImmutableList.Builder<ExecutorEffect> remember = ImmutableList.builder();
  private final ImmutableList.Builder<ExecutorEffect> acts = ImmutableList.builder();

  ExecutorStepBuilder(ExecutorState before) {
    this.before = before;
    this.state = before.with(before.resources().unchanged());
  }

  ExecutorState state() {
    return state;
  }

  Optional<ManagedResource> known(String id) {
    return Optional.ofNullable(state.resources().get(id));
  }

  ManagedResource resource(String id, AgentName agent) {
    ManagedResource resource = state.resources().get(id);
    return resource == null ? ManagedResource.unknown(id, agent) : resource.with(agent);
  }

  void adopt(Epoch epoch) {
    state = state.with(epoch);
    remember.add(new RememberEpoch(epoch));
  }

  /**
   * Accepts an order and numbers its call. On a remote node the number exceeds those in the CIB,
   * because a former host numbers the calls that it refuses. Spec: Calls!Ordered.
   */
  void take(OperationOrder order) {
    long recorded = order.agent().isConnection() ? 0 : order.lastRemoteCall();
    state = state.withLastCall(Math.max(state.lastCallId(), recorded)).took(order.key());
    remember.add(new RememberOrder(order.key(), state.lastCallId()));
  }

  /** Forgets that this order was accepted, so that a repetition is not refused. */
  void takeAgain(TransitionKey key) {
    orderReleased |= state.received().has(key);
    state = state.with(state.received().without(key));
  }

  /** Forgets all accepted orders. The next call's id is greater than {@code lastCallId}. */
  void forgetOrders(long lastCallId) {
    orderReleased = true;
    state = state.with(ReceivedOrders.NOTHING).withLastCall(lastCallId);
  }

  void put(ManagedResource resource) {
    state = state.with(resource);
  }

  void put(ResourceWatchState watches) {
    state = state.with(watches);
  }

  void act(ExecutorEffect effect) {
    acts.add(effect);
  }

  Step<ExecutorState, ExecutorEffect> step() {
    runWhatMayRun();
    boolean sameList = before.watches().wanted().equals(state.watches().wanted());
    for (String id : sameList ? state.resources().changed() : state.resources().keySet()) {
      EarlyMonitors.follow(this, before, id);
    }
    if (orderReleased) {
      remember.add(new RememberReceived(state.received(), state.lastCallId()));
    }
    for (String id : state.resources().changed()) {
      Optional<ManagedResource> was = lasting(before, id);
      Optional<ManagedResource> is = lasting(state, id);
      if (!was.equals(is)) {
        remember.add(new RememberResource(id, is));
      }
    }
    return Step.to(state, remember.addAll(acts.build()).build());
  }

  private void runWhatMayRun() {
    for (Optional<ManagedResource> next = state.resources().nextToRun(state.limit());
        next.isPresent();
        next = state.resources().nextToRun(state.limit())) {
      ManagedResource resource = next.get().run();
      put(resource);
      act(new Run(resource.running().orElseThrow(), resource.isStartedFenceDevice()));
    }
  }

  private static Optional<ManagedResource> lasting(ExecutorState state, String id) {
    return Optional.ofNullable(state.resources().get(id))
        .map(ManagedResource::lasting)
        .filter(resource -> !resource.isForgettable());
  }
}
