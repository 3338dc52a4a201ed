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
    // Stop first, even for a deleted resource, whose fail count is normally cleared first. On a
    // remote node, the clearing may have to wait for a new connection.
    exits.forEach(one -> live.free(one, cleanup::equals));
    exits.forEach(one -> live.hold(List.of(one), Stream.of(cleanup)));
    live.holdActivations(List.of(cleanup), live.of(resource.nameOnNodes()));
    // A configuration change is the reason for clearing the fail count. After the stop, the history
    // would not reveal that change, so store the clearing as a duty.
    boolean owed = !exits.isEmpty() || live.duties().owesCleanup(resource, node);
    if (owed && NodeName.isValid(node.name())) {
      duties.oweUntil(
          List.of(
              new Duty(resource.nameOnNodes(), new NodeName(node.name()), Duty.Kind.CLEAR, "", "")),
          List.of(cleanup));
    }
  }
}
