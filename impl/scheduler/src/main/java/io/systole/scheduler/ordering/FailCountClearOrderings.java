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
 * Makes a plan clear a fail count after the resource's stops and before its starts. This applies
 * when a configuration change resets the fail count. If the count were cleared earlier, nothing
 * would show that the resource needs recovery. If it were cleared later, it could keep the resource
 * off its node.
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
    // Remove any ordering that puts the clearing before the stop; a deleted resource has one. On a
    // remote node, the clearing may need a new connection, which would delay the stop.
    exits.forEach(one -> live.free(one, cleanup::equals));
    exits.forEach(one -> live.hold(List.of(one), Stream.of(cleanup)));
    live.holdActivations(List.of(cleanup), live.of(resource.nameOnNodes()));
    // Store the clearing as a duty. Once the resource has stopped, its history does not show that
    // the configuration has changed. So a later plan would see no reason to clear the fail count.
    boolean owed = !exits.isEmpty() || live.duties().owesCleanup(resource, node);
    if (owed && NodeName.isValid(node.name())) {
      duties.oweUntil(
          List.of(
              new Duty(resource.nameOnNodes(), new NodeName(node.name()), Duty.Kind.CLEAR, "", "")),
          List.of(cleanup));
    }
  }
}
