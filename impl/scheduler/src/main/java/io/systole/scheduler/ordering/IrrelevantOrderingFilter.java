package io.systole.scheduler.ordering;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Actions;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.state.Resource;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Omits the orderings among unchanged resources. After a single failure, that is most orderings.
 *
 * <p>An ordering matters only if one of its two actions is required or unrunnable ({@link
 * FlagPropagationFunction}). So a resource counts as unchanged if all its actions are optional and
 * runnable. The resource must also have every action that its orderings name. Finally, no ordering
 * or colocation may tie it to a changing resource.
 */
final class IrrelevantOrderingFilter {

  private final Actions actions;

  /** A union-find array over resource indices. Resources that affect each other share a set. */
  private final int[] ties;

  /** An extra index in {@code ties}. Resources in the same set keep their orderings. */
  private final int unrest;

  private IrrelevantOrderingFilter(Actions actions) {
    this.actions = actions;
    this.unrest = actions.cluster().resources().size();
    this.ties = new int[unrest + 1];
    Arrays.setAll(ties, index -> index);
  }

  static List<Ordering> ordersThatMatter(Actions actions) {
    return new IrrelevantOrderingFilter(actions).select();
  }

  private List<Ordering> select() {
    actions.cluster().resources().forEach(this::look);
    actions.table().all().forEach(this::look);
    List<Ordering> orderings = actions.orderings();
    int[] concerned = new int[orderings.size()];
    Arrays.setAll(concerned, i -> look(orderings.get(i)));
    ImmutableList.Builder<Ordering> found = ImmutableList.builder();
    for (int i = 0; i < concerned.length; i++) {
      if (root(concerned[i]) == unrest) {
        found.add(orderings.get(i));
      }
    }
    return found.build();
  }

  private void look(Resource resource) {
    for (Resource part : resource.children()) {
      tie(part.index(), resource.index());
    }
    for (Colocation colocation : actions.preferences().dependents(resource)) {
      tie(colocation.dependent().index(), resource.index());
    }
    // In a live plan, a clone with notifications never counts as unchanged. It may still have to
    // notify its instances of an earlier fencing, and those notifications need the orderings.
    if (!startsAndStops(resource) || (resource.notifies() && actions.cluster().isForLivePlan())) {
      tie(resource.index(), unrest);
    }
  }

  /**
   * Whether the resource has a start and a stop, and lacks no other action that the scheduler
   * orders. False for a promotable clone, because most of its instances have no promote action.
   */
  private boolean startsAndStops(Resource resource) {
    return switch (resource.kind()) {
      case PRIMITIVE ->
          actions.table().first(resource, Task.START, 0, null) != null
              && actions.table().first(resource, Task.STOP, 0, null) != null;
      case GROUP -> true;
      case CLONE -> !resource.promotable() && !resource.children().isEmpty();
      case BUNDLE -> false;
    };
  }

  private void look(Action action) {
    if (!action.optional() || !action.runnable() || action.shownAlways()) {
      tie(index(action.resource()), unrest);
    }
  }

  /** Puts both resources of an ordering into one set, and returns an element of that set. */
  private int look(Ordering ordering) {
    int first = index(ordering.first());
    tie(first, index(ordering.then()));
    if (actsByItself(ordering)) {
      tie(first, unrest);
    }
    return first;
  }

  /** Whether an ordering must be kept even if neither of its resources changes. */
  private static boolean actsByItself(Ordering ordering) {
    Resource first = ordering.first().resource();
    Resource then = ordering.then().resource();
    if (first == null || first == then) {
      return false;
    }
    // Keep orderings with interleave=true: they can stop an instance that has no local partner.
    boolean pairs = then != null && PerNodeCloneOrdering.mayPair(first, then);
    return pairs || !isThere(ordering.first(), first);
  }

  /** Whether the action named by an ordering is sure to exist. A missing one is unrunnable. */
  private static boolean isThere(Ordering.End end, Resource resource) {
    return switch (end.task()) {
      case START, STOP -> true;
      case STARTED, STOPPED -> !resource.isPrimitive();
      default -> false;
    };
  }

  private int index(Ordering.End end) {
    Action action = end.action();
    return index(action == null ? end.resource() : action.resource());
  }

  /** An action without a resource, such as a fencing, always counts as a change. */
  private int index(@Nullable Resource resource) {
    return resource == null ? unrest : resource.index();
  }

  /** Union-find merge. The greater index wins, so the last array element always stays a root. */
  private void tie(int one, int other) {
    int a = root(one);
    int b = root(other);
    ties[Math.min(a, b)] = Math.max(a, b);
  }

  private int root(int index) {
    int here = index;
    while (ties[here] != here) {
      ties[here] = ties[ties[here]];
      here = ties[here];
    }
    return here;
  }
}
