package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Step;
import io.systole.protocol.executor.ExecutorEffect.CancelTimer;
import io.systole.protocol.executor.ExecutorEffect.Unwatch;
import io.systole.protocol.executor.ExecutorEffect.Watch;
import io.systole.protocol.executor.ExecutorEvent.Hinted;
import io.systole.protocol.executor.ResourceWatchState.Hint;
import java.util.Optional;

/**
 * Runs a resource's monitor early when its process or systemd unit is seen to end. The code calls
 * the observer a <i>watch</i>, and its report a <i>hint</i>. Only the monitor decides whether the
 * resource has failed.
 *
 * <p>Spec: MonitorsNode.
 */
final class EarlyMonitors {
  private EarlyMonitors() {}

  static Step<ExecutorState, ExecutorEffect> watchesWanted(
      ExecutorState state, ImmutableSortedSet<String> wanted) {
    ExecutorStepBuilder draft = new ExecutorStepBuilder(state);
    draft.put(new ResourceWatchState(wanted, state.watches().hints()));
    return draft.step();
  }

  static Step<ExecutorState, ExecutorEffect> hinted(ExecutorState state, Hinted event) {
    Optional<Call> monitor = state.watchedBy(event.resource());
    if (monitor.isEmpty()) {
      return Step.refuse(state, ExecutorRefusal.NOT_WATCHED);
    }
    ExecutorStepBuilder draft = new ExecutorStepBuilder(state);
    ManagedResource resource = draft.known(event.resource()).orElseThrow();
    long callId = monitor.get().id();
    boolean runs = resource.running().filter(call -> call.id() == callId).isPresent();
    String evidence =
        event.evidence().isEmpty()
            ? state.watches().evidence(resource.id()).orElse("")
            : event.evidence();
    draft.put(state.watches().with(resource.id(), new Hint(evidence, runs)));
    if (!resource.isActive(callId)) {
      draft.act(new CancelTimer(callId));
      draft.put(resource.queue(monitor.get()));
    }
    return draft.step();
  }

  /**
   * Handles a monitor's result after the resource's process was seen to end. Returns true if the
   * monitor must run again at once, because it began too early to notice the end.
   */
  static boolean answered(ExecutorStepBuilder draft, RecordedResult result) {
    String id = result.order().resource();
    ResourceWatchState watches = draft.state().watches();
    Optional<Hint> hint = watches.hint(id);
    if (hint.isEmpty() || draft.state().watchedBy(id).orElseThrow().id() != result.callId()) {
      return false;
    }
    boolean again = hint.get().missed() && !result.isFailure();
    draft.put(
        again ? watches.with(id, new Hint(hint.get().evidence(), false)) : watches.without(id));
    return again;
  }

  /**
   * Cancels the early run of a monitor, which was planned because the resource's process seemed to
   * have ended. The monitor has just failed and will be retried anyway.
   */
  static void drop(ExecutorStepBuilder draft, String resource, Call monitor) {
    if (draft.state().watchedBy(resource).filter(call -> call.id() == monitor.id()).isPresent()) {
      draft.put(draft.state().watches().without(resource));
    }
  }

  /** Puts an observation such as "process 812 has ended" before a failure's exit reason. */
  static RecordedResult explained(ResourceWatchState watches, RecordedResult result) {
    return watches
        .evidence(result.order().resource())
        .filter(_ -> result.isFailure())
        .map(evidence ->
            new RecordedResult(
                result.callId(), result.order(), result.outcome().after(evidence), result.times()))
        .orElse(result);
  }

  /**
   * Starts, renews or stops a resource's watch after a step. A watch belongs to one recurring
   * monitor, and must begin and end with that monitor. Spec: MonitorsNode!GoOn.
   */
  static void follow(ExecutorStepBuilder draft, ExecutorState before, String id) {
    Optional<Call> was = before.watchedBy(id);
    Optional<Call> is = draft.state().watchedBy(id);
    if (!was.map(Call::id).equals(is.map(Call::id))) {
      draft.put(draft.state().watches().without(id));
      draft.act(is.isPresent() ? new Watch(id, is.get().order().agent()) : new Unwatch(id));
    }
  }
}
