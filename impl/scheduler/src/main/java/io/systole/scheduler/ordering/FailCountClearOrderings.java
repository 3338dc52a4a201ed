package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import io.systole.cib.history.Duty;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.stream.Stream;

/**
 * Orders the clearing of a fail count, which a configuration change has caused, after the
 * resource's stops and before its starts. Cleared too early, nothing would show that the resource
 * still needs recovery. Cleared too late, the fail count could keep the resource off its node.
 */
record FailCountClearOrderings(LivePlanActions live, DutyRecorder duties) {
  void order() {
    live.all(one -> one.is(Task.CLEAR_FAIL_COUNT)).forEach(this::order);
  }

  private void order(Action cleanup) {
    Resource resource = requireNonNull(cleanup.resource());
    Node node = requireNonNull(cleanup.node());
    List<Action> exits =
        live.subjects.named(resource.nameOnNodes()).stream()
            .flatMap(one -> Stream.concat(live.calls(one, Task.DEMOTE), live.calls(one, Task.STOP)))
            .filter(one -> one.resource() == null || live.isOrder(one))
            .distinct()
            .toList();
    // Normally a deleted resource stops after its fail count is cleared. Drop that ordering, since
    // the clearing may need a new connection.
    exits.forEach(one -> live.free(one, cleanup::equals));
    exits.forEach(one -> live.hold(List.of(one), Stream.of(cleanup)));
    live.holdActivations(List.of(cleanup), live.of(resource.nameOnNodes()));
    // Store the clearing as a duty: after the stop, the history hides the configuration change.
    boolean owed = !exits.isEmpty() || live.duties().owesCleanup(resource, node);
    if (owed && NodeName.isValid(node.name())) {
      duties.oweUntil(
          List.of(
              new Duty(resource.nameOnNodes(), new NodeName(node.name()), Duty.Kind.CLEAR, "", "")),
          List.of(cleanup));
    }
  }
}
