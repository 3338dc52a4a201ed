package io.systole.scheduler.display;

import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Formats a clone. Instances without further details are listed together. */
final class CloneText {

  private final FilteredClusterState view;
  private final NestedListWriter out;
  private final ResourceText resources;

  CloneText(FilteredClusterState view, NestedListWriter out, ResourceText resources) {
    this.view = view;
    this.out = out;
    this.resources = resources;
  }

  boolean write(Resource clone, ResourceFilter filter) {
    ListHiddenIfEmpty list = new ListHiddenIfEmpty(out, title(clone), false);
    Set<Node> promoted = new TreeSet<>(Comparator.comparingInt(Node::index));
    Set<Node> started = new TreeSet<>(Comparator.comparingInt(Node::index));
    for (Resource instance : clone.children()) {
      if (view.isElsewhere(instance) || filter.hides(instance, filter.names(clone))) {
        continue;
      }
      if (printedWhole(clone, instance)) {
        list.entry();
        resources.write(instance, ResourceFilter.NONE);
        continue;
      }
      Node place = StatusDisplayData.place(instance);
      if (place != null && view.shows(place) && StatusDisplayData.active(instance, true)) {
        boolean isPromoted = StatusDisplayData.greatestRole(instance) == Role.PROMOTED;
        (isPromoted ? promoted : started).add(place);
      }
    }
    if (view.has(DisplayOption.FULL)) {
      list.end();
      return true;
    }
    row(list, "Promoted", promoted);
    row(list, startedTitle(clone), started);
    if (view.has(DisplayOption.INACTIVE)) {
      list.entry();
      if (!clone.unique() && clone.cloneMax() > promoted.size() + started.size()) {
        stopped(clone);
      }
    }
    return list.end();
  }

  private String title(Resource clone) {
    List<String> flags = new ArrayList<>();
    if (clone.promotable()) {
      flags.add("promotable");
    }
    if (clone.unique()) {
      flags.add("unique");
    }
    ResourceText.addCondition(clone, flags);
    return "Clone Set: "
        + clone.id()
        + " ["
        + ResourceFilter.childId(clone)
        + "]"
        + PrimitiveText.inBrackets(flags)
        + PrimitiveText.inBrackets(view.description(clone));
  }

  private static void row(ListHiddenIfEmpty list, String title, Set<Node> nodes) {
    if (!nodes.isEmpty()) {
      list.entry().row(title, nodes.stream().map(Node::name).toList());
    }
  }

  private static String startedTitle(Resource clone) {
    if (!clone.promotable()) {
      return "Started";
    }
    boolean wanted = StatusDisplayData.target(clone).filter(r -> r == Role.UNPROMOTED).isPresent();
    return wanted ? "Unpromoted (target-role)" : "Unpromoted";
  }

  private boolean printedWhole(Resource clone, Resource instance) {
    if (view.has(DisplayOption.FULL)) {
      return true;
    }
    boolean active = StatusDisplayData.active(instance, false);
    if (clone.unique()) {
      return active || !instance.orphan();
    }
    boolean pending =
        view.has(DisplayOption.PENDING)
            && instance.isPrimitive()
            && !instance.status().pendingTask().isEmpty();
    if (pending) {
      return true;
    }
    if (!active) {
      return false;
    }
    if (StatusDisplayData.anyOrphan(instance)
        || !StatusDisplayData.allManaged(instance)
        || StatusDisplayData.anyFailed(instance)
        || !StatusDisplayData.active(instance, true)) {
      return true;
    }
    Node place = StatusDisplayData.place(instance);
    return place == null || (!place.online() && place.unclean());
  }

  private void stopped(Resource clone) {
    boolean disabled = shallStop(clone) || clone.children().stream().anyMatch(CloneText::shallStop);
    Map<String, List<String>> nodes = new TreeMap<>();
    var places = StatusDisplayData.places(clone);
    for (Node node : view.cluster().nodes()) {
      boolean eligible =
          view.shows(node) && node.configured() && (!node.isReplica() || node.listed());
      if (eligible && !places.contains(node) && !clone.status().running().contains(node)) {
        nodes
            .computeIfAbsent(notThere(clone, node, disabled), s -> new ArrayList<>())
            .add(node.name());
      }
    }
    nodes.forEach(out::row);
  }

  private static boolean shallStop(Resource resource) {
    return StatusDisplayData.target(resource).filter(r -> r == Role.STOPPED).isPresent();
  }

  private static String notThere(Resource clone, Node node, boolean disabled) {
    return StatusDisplayData.whyUnusable(StatusDisplayData.primitives(clone), node)
        .map(why -> "Stopped (" + why + ")")
        .orElse(disabled ? "Stopped (disabled)" : "Stopped");
  }
}
