package io.systole.admin.incidents;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.systole.admin.timeline.Timeline.Event;
import io.systole.kernel.Task;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.ClusterEvent.Interruption;
import io.systole.node.journal.ClusterEvent.OperationEnded;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks resources that were stopped as planned, outside any incident. If a failure then prevents
 * their restart, their outage counts from the planned stop.
 */
final class PlannedStops {

  private final Map<String, Event> byId;

  /** (plan time, service) for each planned start or promotion. Shows if a stop was temporary. */
  private final Set<List<Object>> returning = new HashSet<>();

  private final Map<Interruption, Event> stops = new LinkedHashMap<>();

  /** Maps a service to its operations that belong to no incident. */
  private final ListMultimap<String, Event> operations = ArrayListMultimap.create();

  /** A planned stop that is still in effect, with the service's operations from that stop on. */
  record Stop(Interruption missing, List<Event> operations) {}

  PlannedStops(Map<String, Event> byId) {
    this.byId = byId;
    for (Event event : byId.values()) {
      if (event.facts() instanceof ClusterEvent.Decided decided
          && decided.basis().stream()
              .flatMap(basis -> basis.steps().stream())
              .anyMatch(step -> Task.of(step.operation()).bringsUp())) {
        returning.add(List.of(event.time(), decided.service()));
      }
    }
  }

  void add(Event event, OperationEnded operation) {
    operations.put(operation.service(), event);
    for (Interruption one : operation.interrupted()) {
      stops.merge(one, event, (first, next) -> isToReturn(one, first) ? first : next);
    }
  }

  /**
   * Forgets the stops whose cause is unknown. The old configuration may have kept these resources
   * stopped on purpose, and that time must not count as an outage.
   */
  void configurationChanged() {
    stops.values().removeIf(stop -> stop.cause().isEmpty());
  }

  void restored(Interruption one) {
    stops.remove(one);
  }

  /**
   * Removes and returns the planned stops that belong to the same incident as an operation, oldest
   * first. Normally only stops of the operation's own service belong to that incident. If the
   * operation has failed, stops in the whole resource family can belong to it.
   */
  List<Stop> take(Event event, OperationEnded operation) {
    List<Stop> taken = new ArrayList<>();
    // A tolerated failure has no cause, so the stop of its service names the family.
    Optional<String> family = family(event).or(() -> familyOfStop(operation.service()));
    stops.forEach((missing, stop) -> {
      boolean own = missing.service().equals(operation.service());
      boolean related =
          own || (operation.result().failed() && family.isPresent() && family.equals(family(stop)));
      boolean unexplained =
          stop.cause().isEmpty()
              && operation.result().failed()
              && Task.of(operation.operation()) == Task.START;
      if ((related && isToReturn(missing, stop))
          || (own && (unexplained || isOnePlan(stop, event)))) {
        List<Event> all = operations.get(missing.service());
        taken.add(new Stop(missing, List.copyOf(all.subList(all.lastIndexOf(stop), all.size()))));
      }
    });
    taken.forEach(one -> stops.remove(one.missing()));
    return taken;
  }

  private boolean isToReturn(Interruption missing, Event stop) {
    return cause(stop)
        .filter(plan -> returning.contains(List.of(plan.time(), missing.service())))
        .isPresent();
  }

  private boolean isOnePlan(Event one, Event other) {
    return cause(one).isPresent()
        && cause(one).map(Event::time).equals(cause(other).map(Event::time));
  }

  private Optional<String> familyOfStop(String service) {
    return stops.entrySet().stream()
        .filter(stop -> stop.getKey().service().equals(service))
        .filter(stop -> isToReturn(stop.getKey(), stop.getValue()))
        .flatMap(stop -> family(stop.getValue()).stream())
        .findFirst();
  }

  private Optional<String> family(Event operation) {
    return cause(operation)
        .flatMap(cause ->
            cause.facts() instanceof ClusterEvent.Decided decided
                ? decided.basis()
                : Optional.empty())
        .map(ClusterEvent.Basis::family);
  }

  private Optional<Event> cause(Event event) {
    return event.cause().map(byId::get);
  }
}
