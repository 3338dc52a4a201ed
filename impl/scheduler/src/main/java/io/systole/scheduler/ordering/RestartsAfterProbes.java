package io.systole.scheduler.ordering;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes a stop wait for the probes that may make it needless. If the start of A restarts B, the
 * stop of B waits for the probes of A, since A may turn out to be running already.
 *
 * <p>The paths from the probes are recorded before the propagation, which changes links. Afterwards
 * only the paths to required stops are followed, so a long chain without stops costs nothing.
 */
final class RestartsAfterProbes {
  private static final int ORDERED = Ordering.bits(OrderingRelation.ORDERED);

  private final ActionGraph graph;
  private final Map<Action, Waypoint> waypoints = new LinkedHashMap<>();
  private final Map<Beginning, List<Action>> probes = new LinkedHashMap<>();

  /** A probed resource, and an action that has a direct link from that resource's probes. */
  private record Beginning(Resource probed, Action action) {}

  /** An action that can be reached from a probe by following links. */
  private static final class Waypoint {
    final Action action;
    final List<Step> next = new ArrayList<>(2);
    final List<Waypoint> previous = new ArrayList<>(2);
    List<Action> stops = List.of();
    boolean leadsToStop;
    @Nullable Beginning seenFrom;

    Waypoint(Action action) {
      this.action = action;
    }
  }

  /** A link to the next action: {@code FIRST_IMPLIES_THEN}, or from a group or clone to a part. */
  private record Step(Waypoint to, boolean implies) {}

  RestartsAfterProbes(ActionGraph graph) {
    this.graph = graph;
  }

  /** Records that an action waits for a probe, and finds the restarts that the action causes. */
  void note(Resource probed, ActionLink link) {
    probes
        .computeIfAbsent(new Beginning(probed, link.then), _ -> new ArrayList<>())
        .add(link.first);
    if (!waypoints.containsKey(link.then)) {
      explore(link.then);
    }
  }

  private void explore(Action start) {
    Deque<Waypoint> open = new ArrayDeque<>();
    Waypoint _ = waypoint(start, open);
    while (!open.isEmpty()) {
      Waypoint here = open.pop();
      graph.countWalked();
      for (ActionLink link : graph.after(here.action)) {
        boolean implies = link.has(OrderingRelation.FIRST_IMPLIES_THEN);
        if (implies || isPart(link.first.resource(), link.then.resource())) {
          Waypoint next = waypoint(link.then, open);
          here.next.add(new Step(next, implies));
          next.previous.add(here);
        }
      }
    }
  }

  private Waypoint waypoint(Action action, Deque<Waypoint> open) {
    return waypoints.computeIfAbsent(
        action,
        _ -> {
          Waypoint made = new Waypoint(action);
          made.stops = stopsBefore(action);
          open.push(made);
          return made;
        });
  }

  private static boolean isPart(@Nullable Resource whole, @Nullable Resource part) {
    return whole != null && part != null && !part.isClone() && part.parent() == whole;
  }

  /** Returns the stops that precede a start, or the demotions that precede a promotion. */
  private List<Action> stopsBefore(Action action) {
    Resource resource = action.resource();

    if (resource == null || !resource.isPrimitive() || !action.activates()) {
      return List.of();
    }
    return graph.find(resource, action.is(Task.START) ? Task.STOP : Task.DEMOTE).stream()
        .filter(stop -> !graph.flags.has(stop, Flags.PSEUDO))
        .toList();
  }

  /** Makes the stops wait for the probes. Call it once it is known which stops are needed. */
  void link() {
    markPathsToStops();
    probes.forEach((beginning, all) -> {
      List<Action> stops = stopsBehind(beginning);
      for (Action probe : all) {
        stops.forEach(stop -> graph.link(probe, stop, ORDERED));
      }
    });
  }

  private void markPathsToStops() {
    Deque<Waypoint> open = new ArrayDeque<>();
    for (Waypoint waypoint : waypoints.values()) {
      waypoint.stops = waypoint.stops.stream().filter(this::happens).toList();
      if (!waypoint.stops.isEmpty()) {
        open.add(waypoint);
      }
    }
    while (!open.isEmpty()) {
      Waypoint here = open.pop();
      if (!here.leadsToStop) {
        here.leadsToStop = true;
        open.addAll(here.previous);
      }
    }
  }

  private boolean happens(Action stop) {
    return !graph.flags.has(stop, Flags.OPTIONAL) || graph.flags.has(stop, Flags.SHOWN);
  }

  private List<Action> stopsBehind(Beginning beginning) {
    List<Action> found = new ArrayList<>();
    Deque<Waypoint> open = new ArrayDeque<>(List.of(waypoints.get(beginning.action)));
    while (!open.isEmpty()) {
      Waypoint here = open.pop();
      if (!here.leadsToStop || beginning.equals(here.seenFrom)) {
        continue;
      }
      graph.countWalked();
      here.seenFrom = beginning;
      if (here.action.resource() != beginning.probed) {
        found.addAll(here.stops);
      }
      for (Step step : here.next.reversed()) {
        if (step.implies || concerns(beginning.probed, step.to.action.resource())) {
          open.push(step.to);
        }
      }
    }
    return found;
  }

  /** Whether starting the probed resource can restart a given member of another group or clone. */
  private boolean concerns(Resource probed, @Nullable Resource part) {
    Resource whole = part == null ? null : part.parent();
    if (part == null || whole == null || probed.parent() == whole) {
      return false;
    }
    if (!whole.isClone() || !whole.interleave()) {
      return true;
    }
    Node place = graph.actions.assignment().location(probed);
    return place != null && place == graph.actions.assignment().location(part);
  }
}
