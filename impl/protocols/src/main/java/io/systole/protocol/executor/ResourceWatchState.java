package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Task;
import java.util.Comparator;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * The resources whose processes are watched, so that a crash triggers a monitor at once. The
 * journal does not store this state. A restarted executor receives the resource ids from the
 * controller, and probes all resources anyway.
 *
 * @param wanted the ids of the primitives to watch, without instance numbers
 * @param hints maps a resource to the report of its ended process, until a monitor has checked it
 */
public record ResourceWatchState(ImmutableSortedSet<String> wanted, TreePMap<String, Hint> hints) {

  static final ResourceWatchState NONE =
      new ResourceWatchState(ImmutableSortedSet.of(), TreePMap.empty());

  /**
   * A report that a resource's process has ended, so the resource may have failed.
   *
   * @param evidence a text such as "process 812 (nginx) has ended", or empty
   * @param missed whether the running monitor began before the report arrived
   */
  public record Hint(String evidence, boolean missed) {}

  /**
   * Returns the monitor to run early when the resource's process ends; empty if not watched. A
   * monitor qualifies if its last result was "active" and no failure. The qualifying monitor with
   * the shortest interval is chosen. Spec: MonitorsNode!IsWatched.
   */
  Optional<Call> monitor(ManagedResource resource) {
    if (!wanted.contains(primitive(resource.id()))) {
      return Optional.empty();
    }
    return resource.recurring().values().stream()
        .filter(ResourceWatchState::isContent)
        .map(RecurringCall::call)
        .min(Comparator.comparing(Call::operation));
  }

  /** Returns the configured id, without the instance number of a unique clone. */
  public static String primitive(String resource) {
    int number = resource.lastIndexOf(':');
    return number < 0 ? resource : resource.substring(0, number);
  }

  private static boolean isContent(RecurringCall recurrence) {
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

  Optional<String> evidence(String resource) {
    return hint(resource).map(Hint::evidence).filter(words -> !words.isEmpty());
  }

  ResourceWatchState with(String resource, Hint hint) {
    return new ResourceWatchState(wanted, hints.plus(resource, hint));
  }

  ResourceWatchState without(String resource) {
    return new ResourceWatchState(wanted, hints.minus(resource));
  }
}
