package io.systole.scheduler.underway;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.history.Duty;
import io.systole.kernel.NodeName;
import io.systole.scheduler.Plan;
import io.systole.scheduler.preferences.Duties;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets a plan store its duties when it begins, and remove them when it ends.
 *
 * <p>Spec: {@code Plans} and {@code Finishes} of Duties.
 */
final class DutyStatement {
  private DutyStatement() {}

  /** Adds the actions for the plan's changes of roles, and for the notifications that it owes. */
  static void add(GraphDraft graph) {
    Plan plan = graph.plan();
    Duties inherited = plan.preferences().duties();
    Map<String, Duty> steps = new LinkedHashMap<>();
    List<Vertex> last = new ArrayList<>(graph.dischargers());
    for (Vertex vertex : graph.all()) {
      duty(vertex)
          .ifPresent(duty -> {
            steps.put(duty.id(), duty);
            last.add(vertex);
          });
    }
    List<Duty> duties = new ArrayList<>(graph.notificationsOwed());
    // A single step that begins at once is in the ledger as an entry.
    boolean isSingle = last.size() <= 1 && last.stream().allMatch(one -> one.inputs.isEmpty());
    if (!isSingle || !inherited.open().isEmpty()) {
      duties.addAll(
          inherited.restated(plan.cluster(), plan.preferences(), List.copyOf(steps.values())));
    }
    if (!ImmutableSet.copyOf(duties).equals(ImmutableSet.copyOf(Duties.stored(plan.cluster())))) {
      Vertex stored = graph.store(duties);
      graph.dischargers().forEach(one -> one.waitFor(stored));
      last.add(stored);
    }
    if (!duties.isEmpty()) {
      Vertex cleared = graph.store(List.of());
      last.forEach(cleared::waitFor);
      last.add(cleared);
    }
    // The duties may have kept a resource from a node that is better by now.
    if (!inherited.open().isEmpty()) {
      last.forEach(graph.replan(inherited.open().getFirst().node(), "duties_done_0")::waitFor);
    }
  }

  private static Optional<Duty> duty(Vertex vertex) {
    Resource resource = vertex.resource();
    Node node = vertex.node();
    if (resource == null
        || node == null
        || !resource.isPrimitive()
        || !NodeName.isValid(node.name())) {
      return Optional.empty();
    }
    Optional<Duty.Task> task =
        switch (vertex.task()) {
          case "demote" -> Optional.of(Duty.Task.DEMOTE);
          case "stop" -> Optional.of(Duty.Task.STOP);
          case "start" -> Optional.of(Duty.Task.START);
          case "promote" -> Optional.of(Duty.Task.PROMOTE);
          default -> Optional.empty();
        };
    return task.map(one ->
        new Duty(
            resource.nameOnNodes(),
            new NodeName(node.name()),
            one,
            Duties.lastCall(resource, node),
            ""));
  }
}
