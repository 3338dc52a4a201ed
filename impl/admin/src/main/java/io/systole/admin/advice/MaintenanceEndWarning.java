package io.systole.admin.advice;

import io.systole.admin.cib.PlanForecast;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.PlanDifference;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns if a change makes resources managed again, and the cluster will then act on them. */
public final class MaintenanceEndWarning {

  private static final int MAX_LINES = 20;

  private MaintenanceEndWarning() {}

  /** Whether a change names an option that can end maintenance, such as {@code is-managed}. */
  public static boolean isPossible(Element change) {
    return change
        .descendants()
        .flatMap(element -> Stream.of(element.id(), element.attribute("name", "")))
        .anyMatch(name -> name.contains("maintenance") || name.contains("is-managed"));
  }

  /** The warning's lines. Empty unless maintenance has ended and the cluster has work to do. */
  public static List<String> warning(Element before, Element after) {
    ClusterState was = Services.present(before);
    Set<String> unmanaged = unmanaged(was);
    if (unmanaged.isEmpty()) {
      return List.of();
    }
    // Use the status from before the change. The cluster may have begun to act since then, and a
    // plan from the current status would omit those actions.
    Element handedBack =
        after
            .withoutChildren(child -> child.is("status"))
            .plus(before.child("status").orElseGet(() -> Element.of("status")));
    Plan plan = PlanForecast.plan(handedBack, was.now(), Origin.LIVE);
    boolean ended = !unmanaged(plan.cluster()).containsAll(unmanaged);
    List<String> steps = ended ? PlanDifference.lines(plan, _ -> true) : List.of();
    if (steps.isEmpty()) {
      return steps;
    }
    Stream<String> more =
        steps.size() > MAX_LINES
            ? Stream.of("and " + (steps.size() - MAX_LINES) + " more")
            : Stream.empty();
    return Stream.concat(
            Stream.of("warning: resources are managed again, and the cluster will now do this:"),
            Stream.concat(steps.stream().limit(MAX_LINES), more).map(step -> "  " + step))
        .toList();
  }

  private static Set<String> unmanaged(ClusterState cluster) {
    return Stream.concat(
            cluster.resources().stream().filter(one -> !one.status().managed()).map(Resource::id),
            cluster.nodes().stream().filter(Node::maintenance).map(node -> "node " + node.name()))
        .collect(Collectors.toSet());
  }
}
