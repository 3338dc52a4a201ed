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
 * <p>A relation changes an action only because another action is required or unrunnable ({@link
 * RelationRule}). So a resource is unchanged if all its actions are optional and runnable, no
 * ordering names an action that it lacks, and no ordering or colocation ties it to a changing
 * resource. Omitting these orderings does not change the graph.
 */
final class UnchangedResources {

  private final Actions actions;

  /** A union-find structure over resource indices, which groups resources that are tied. */
  private final int[] ties;

  /** An extra index in {@code ties}. Each resource that may change is tied to this index. */
  private final int unrest;

  private UnchangedResources(Actions actions) {
    this.actions = actions;
    this.unrest = actions.cluster().resources().size();
    this.ties = new int[unrest + 1];
    Arrays.setAll(ties, index -> index);
  }

  /** The orderings that may have an effect, in their order. */
  static List<Ordering> ordersThatMatter(Actions actions) {
    return new UnchangedResources(actions).select();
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
    // In a live plan, a clone with notifications always counts as changing. Its instances may have
    // to be notified of a fencing that an earlier plan has done.
    if (!startsAndStops(resource) || (resource.notifies() && actions.cluster().isForLivePlan())) {
      tie(resource.index(), unrest);
    }
  }

  /**
   * Whether the resource has the start and stop that its implicit orderings name. False for a
   * promotable clone, whose promotion is unrunnable because most instances have none.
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

  /** Ties the two resources of an ordering together, and returns the index of the first. */
  private int look(Ordering ordering) {
    int first = index(ordering.first());
    tie(first, index(ordering.then()));
    if (actsByItself(ordering)) {
      tie(first, unrest);
    }
    return first;
  }

  /** Whether an ordering can have an effect even if all actions are optional and runnable. */
  private static boolean actsByItself(Ordering ordering) {
    Resource first = ordering.first().resource();
    Resource then = ordering.then().resource();
    if (first == null || first == then) {
      return false;
    }
    // Interleaving has an effect of its own: an instance without a partner may not run.
    boolean pairs = then != null && Interleaving.mayPair(first, then);
    return pairs || !isThere(ordering.first(), first);
  }

  /** Whether the action that an ordering names surely exists. A missing one is unrunnable. */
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

  /** The index in {@code ties}. Actions without a resource, like fencings, count as changing. */
  private int index(@Nullable Resource resource) {
    return resource == null ? unrest : resource.index();
  }

  /** Merges two trees. The greater index becomes the root, so {@code unrest} stays a root. */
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
