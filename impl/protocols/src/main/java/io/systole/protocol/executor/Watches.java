package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Task;
import java.util.Comparator;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * The resources whose monitor runs on evidence. No journal has this: the controller repeats the
 * list to each new executor, and that probes all resources anyway.
 *
 * @param wanted ids of primitives, without the number of an instance
 * @param hints by resource, those that no monitor has answered yet
 */
public record Watches(ImmutableSortedSet<String> wanted, TreePMap<String, Hint> hints) {

  static final Watches NONE = new Watches(ImmutableSortedSet.of(), TreePMap.empty());

  /**
   * A sign that a resource may have failed.
   *
   * @param evidence in words, such as "process 812 (nginx) has ended"; empty if there is none
   * @param missed whether the running monitor has begun before it
   */
  public record Hint(String evidence, boolean missed) {}

  /**
   * The monitor that a hint would run: the most frequent one that has last found the resource
   * active, as it should. Empty if the resource is not watched. Spec: MonitorsNode!IsWatched.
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

  /** The id in the configuration. The instances of a unique clone have a number after it. */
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
