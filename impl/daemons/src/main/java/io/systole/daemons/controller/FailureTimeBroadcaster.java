package io.systole.daemons.controller;

import com.google.common.primitives.Longs;
import io.systole.daemons.runtime.ViewConfirmations;
import io.systole.kernel.NodeName;
import io.systole.scheduler.state.FailureAges;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Shares among all controllers how long ago each resource failure happened, so that a new DC knows
 * it too. The DC sends these ages when a plan has a different set of failures. Each member sends
 * them when a node joins. In between, each controller advances them by its own monotonic clock.
 */
final class FailureTimeBroadcaster {

  /** Marks the DC's full list of failures and their ages. A receiver discards its own list. */
  private static final String PLANNED = "planned-failures";

  /** Marks the list of failures sent when a node joins. A receiver adds those that it lacks. */
  private static final String KNOWN = "known-failures";

  private final NodeName self;
  private final Supplier<Duration> elapsed;
  private final Consumer<Element> multicast;

  /** Maps each {@code <failure>} element, with its age removed, to the time of the failure. */
  private Map<Element, Duration> began = new LinkedHashMap<>();

  private Set<NodeName> members = Set.of();

  FailureTimeBroadcaster(NodeName self, Supplier<Duration> elapsed, Consumer<Element> multicast) {
    this.self = self;
    this.elapsed = elapsed;
    this.multicast = multicast;
  }

  Optional<Element> ages() {
    return began.isEmpty() ? Optional.empty() : Optional.of(written(FailureAges.ELEMENT));
  }

  /** Stores the failure ages of a new plan. Informs the peers if a failure is new or gone. */
  void planned(Element ages) {
    Map<Element, Duration> before = began;
    began = read(ages);
    if (!began.keySet().equals(before.keySet())) {
      send(PLANNED);
    }
  }

  void membersChanged(Set<NodeName> now) {
    if (!members.containsAll(now) && !began.isEmpty()) {
      send(KNOWN);
    }
    members = now;
  }

  /** Takes failure ages from a peer's message. Call it for each message of the group. */
  void delivered(NodeName sender, Element message) {
    if (sender.equals(self) || !message.is(ViewConfirmations.ECHO)) {
      return;
    }
    if (message.id().equals(PLANNED)) {
      began = read(message);
    } else if (message.id().equals(KNOWN)) {
      read(message).forEach(began::putIfAbsent);
    }
  }

  private void send(String id) {
    multicast.accept(written(ViewConfirmations.ECHO).with("id", id));
  }

  private Element written(String name) {
    Duration now = elapsed.get();
    Element.Builder all = Element.builder(name);
    began.forEach((failure, at) ->
        all.child(failure.with(FailureAges.AGE, Long.toString(now.minus(at).toMillis()))));
    return all.build();
  }

  private Map<Element, Duration> read(Element ages) {
    Duration now = elapsed.get();
    Map<Element, Duration> all = new LinkedHashMap<>();
    for (Element failure : ages.children()) {
      Long age = Longs.tryParse(failure.attribute(FailureAges.AGE, ""));
      if (age != null) {
        all.put(failure.without(FailureAges.AGE), now.minusMillis(age));
      }
    }
    return all;
  }
}
