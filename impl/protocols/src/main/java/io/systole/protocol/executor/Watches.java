package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Task;
import java.util.Comparator;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * The resources whose monitor runs early on evidence. The journal does not store this: the
 * controller sends the list to each new executor, which probes all resources anyway.
 *
 * @param wanted the ids of the primitives, without instance numbers
 * @param hints the hints that no monitor has answered yet, by resource
 */
public record Watches(ImmutableSortedSet<String> wanted, TreePMap<String, Hint> hints) {

  static final Watches NONE = new Watches(ImmutableSortedSet.of(), TreePMap.empty());

  /**
   * A sign that a resource may have failed.
   *
   * @param evidence a text such as "process 812 (nginx) has ended"; empty if there is none
   * @param missed whether the running monitor began before the hint arrived
   */
  public record Hint(String evidence, boolean missed) {}

  /**
   * The monitor that runs early when the resource's process ends: the most frequent one that last
   * found it active, as expected. Empty if not watched. Spec: MonitorsNode!IsWatched.
   */
  Optional<Call> monitor(ManagedResource resource) {
    if (!wanted.contains(primitive(resource.id()))) {
      return Optional.empty();
    }
    return resource.recurring().values().stream()
        .filter(Watches::isContent)
        .map(Recurrence::call)
        .min(Comparator.comparing(Call::operation));
  }

  /** Returns the configured id, without the instance number of a unique clone. */
  public static String primitive(String resource) {
    int number = resource.lastIndexOf(':');
    return number < 0 ? resource : resource.substring(0, number);
  }

  private static boolean isContent(Recurrence recurrence) {
    OperationOrder order = recurrence.call().order();
    return order.operation().task() == Task.MONITOR
        && recurrence
            .told()
            .filter(told -> told.findsActive() && !told.isFailureOf(order))
            .isPresent();
  }

  Optional<Hint> hint(String resource) {
    return Optional.ofNullable(hints.get(resource));
  }

  /** The sign that a process or the unit of a resource has ended, if there is one. */
  Optional<String> evidence(String resource) {
    return hint(resource).map(Hint::evidence).filter(words -> !words.isEmpty());
  }

  Watches with(String resource, Hint hint) {
    return new Watches(wanted, hints.plus(resource, hint));
  }

  Watches without(String resource) {
    return new Watches(wanted, hints.minus(resource));
  }
}
