package io.systole.protocol.executor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.protocol.executor.ExecutorEffect.Await;
import io.systole.protocol.executor.ExecutorEffect.Kill;
import io.systole.protocol.executor.ExecutorEffect.SetTimer;
import io.systole.protocol.executor.ExecutorEffect.Tell;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks the state of each resource again after a restart of the executor (ADR 37).
 *
 * <p>The history of a stopped resource is dropped, so the DC probes the resource before starting it
 * anywhere. The other histories stay, because the cluster relies on them. The executor checks those
 * resources with a probe of its own, a <i>reprobe</i>. It reports the result only if the result
 * contradicts the history.
 *
 * <p>Spec: ExecutorNode!Reprobed.
 */
final class Reprobes {

  /** A dummy transition key for the executor's own probes, which no DC has ordered. */
  private static final TransitionKey KEY =
      new TransitionKey(0, 0, OcfResult.NOT_RUNNING, "00000000-0000-0000-0000-000000000000");

  private Reprobes() {}

  static ManagedResource reprobed(
      ExecutorStepBuilder draft, ManagedResource resource, long atMillis) {
    Optional<RecordedResult> last = resource.history().last();
    // Fence devices and connections need no probe: they exist only inside the executor.
    boolean internal = resource.agent().isFenceDevice() || resource.agent().isConnection();
    if (internal || last.flatMap(RecordedResult::shownState).isEmpty()) {
      return resource;
    }
    RecordedResult entry = last.get();
    boolean ordered = Iterables.any(resource.active(), Reprobes::showsState);
    if (entry.showsStopped() && mayBeForgotten(resource, entry)) {
      if (!ordered) {
        // Accept the last order again: the controller may have missed the result and resend it.
        draft.takeAgain(entry.order().key());
      }
      return resource.with(History.EMPTY);
    }
    if (ordered && !entry.showsStopped()) {
      return resource;
    }
    OperationOrder probe = probe(entry.order(), resource.started());
    return resource.queueFirst(
        new Call(entry.callId(), probe, draft.state().epoch(), atMillis, true));
  }

  /**
   * Waits for an agent that kept running on a remote node while this executor restarted. The
   * operation must not be reported as failed yet, because the DC would then order a stop. That stop
   * would queue behind the agent, and would run even if the DC had changed its plan.
   */
  static ManagedResource await(ExecutorStepBuilder draft, ManagedResource resource) {
    Call call = resource.running().orElseThrow();
    draft.act(new Await(call.with(probe(call.order(), resource.started()))));
    return resource;
  }

  /**
   * Handles the result of the probe after a restart. If it contradicts the history, the resource's
   * monitors run at once to report the failure. Without monitors, the probe's result is reported.
   */
  static void ended(ExecutorStepBuilder draft, ManagedResource resource, RecordedResult found) {
    boolean news =
        found.outcome().opStatus() != Outcome.NOT_CONNECTED
            && resource
                .history()
                .last()
                .filter(last -> !last.shownState().equals(found.shownState()))
                .isPresent();
    ImmutableList<Call> monitors =
        resource.recurring().values().stream()
            .map(RecurringCall::call)
            .filter(call -> call.operation().task() == Task.MONITOR)
            .collect(ImmutableList.toImmutableList());
    if (news && monitors.isEmpty()) {
      draft.put(resource.ended(found));
      draft.act(new Tell(found));
      return;
    }
    draft.put(resource.idle());
    if (news) {
      monitors.stream().filter(Call::again).forEach(call -> draft.act(new SetTimer(call.id(), 0)));
    }
  }

  /**
   * Prepares for a stop by canceling the probe that the executor runs after its own restart. If
   * that probe hung, the stop could never begin. A resource recorded as stopped keeps its probe.
   */
  static ManagedResource beforeStop(ExecutorStepBuilder draft, ManagedResource resource) {
    if (resource.history().last().filter(RecordedResult::showsStopped).isPresent()) {
      return resource;
    }
    Optional<Call> running = resource.running().filter(Call::isReprobe);
    running.ifPresent(call -> draft.act(new Kill(call.id())));
    return running.isPresent()
        ? resource.disown()
        : resource.withWaiting(Iterables.filter(resource.waiting(), call -> !call.isReprobe()));
  }

  private static boolean showsState(Call call) {
    return !call.operation().isRecurring() && !call.operation().isNotification();
  }

  /**
   * Whether to drop a stopped resource's history, so that the DC probes the resource again. This is
   * useless on a remote node: the CIB would keep that node's old results anyway.
   */
  private static boolean mayBeForgotten(ManagedResource resource, RecordedResult last) {
    return resource.history().failure().isEmpty()
        && resource.recurring().isEmpty()
        && !last.order().parameters().containsKey(OperationOrder.LAST_REMOTE_CALL);
  }

  private static OperationOrder probe(OperationOrder last, Optional<OperationOrder> started) {
    TreeMap<String, String> parameters = new TreeMap<>(last.parameters());
    parameters
        .keySet()
        .removeIf(name -> name.matches("CRM_meta_(admitted|name|start_delay|(notify|migrate)_.*)"));
    OperationOrder probe =
        new OperationOrder(
            KEY,
            last.resource(),
            last.agent(),
            OperationKey.once(Task.MONITOR.word()),
            ImmutableSortedMap.copyOf(parameters));
    return started.map(probe::asStartedBy).orElse(probe);
  }
}
