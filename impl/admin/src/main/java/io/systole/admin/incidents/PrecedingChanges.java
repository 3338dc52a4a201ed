package io.systole.admin.incidents;

import com.google.common.collect.Lists;
import io.systole.admin.timeline.Timeline.Event;
import io.systole.node.journal.ClusterEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds an administrator's change that preceded an incident. */
final class PrecedingChanges {

  private final Map<String, Event> byId = new HashMap<>();
  private final List<Event> changes;
  private final Set<String> named = new HashSet<>();

  PrecedingChanges(List<Event> events) {
    events.forEach(event -> byId.put(event.id(), event));
    changes =
        events.stream()
            .filter(one ->
                one.facts() instanceof ClusterEvent.ConfigurationChanged change
                    && !change.automatic())
            .toList();
  }

  /**
   * Finds the configuration change that caused a failed operation. If no cause is recorded, blames
   * the resource's last change. That guess is made only for a change that no incident has been
   * given yet, so call this for the oldest incident first.
   *
   * @param first the event with which an incident began
   */
  Optional<Event> of(Event first) {
    if (!(first.facts() instanceof ClusterEvent.OperationEnded failure)) {
      return Optional.empty();
    }
    Optional<Event> found =
        cause(first)
            .flatMap(this::cause)
            .filter(one -> one.facts() instanceof ClusterEvent.ConfigurationChanged)
            .or(() -> last(failure, first.time()).filter(one -> !named.contains(one.id())));
    found.ifPresent(one -> named.add(one.id()));
    return found;
  }

  private Optional<Event> last(ClusterEvent.OperationEnded failure, Instant before) {
    List<String> ids = List.of(ClusterEvent.primitive(failure.resource()), failure.service());
    return Lists.reverse(changes).stream()
        .filter(one -> one.time().isBefore(before))
        .filter(one ->
            ((ClusterEvent.ConfigurationChanged) one.facts())
                .difference().items().stream().anyMatch(item -> ids.contains(item.id())))
        .findFirst();
  }

  private Optional<Event> cause(Event event) {
    return event.cause().map(byId::get);
  }
}
