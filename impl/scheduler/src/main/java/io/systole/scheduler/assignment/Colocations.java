package io.systole.scheduler.assignment;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a resource's colocations, including those inherited from its group, clone or bundle. In "A
 * with B", this package calls A the <i>dependent</i> and B the <i>primary</i>, as Pacemaker does.
 * That use of "primary" has nothing to do with promotion.
 */
final class Colocations {

  private static final Comparator<Colocation> BY_DEPENDENT =
      importance(Colocation::dependent).thenComparing(c -> c.dependent().id());

  private final Preferences preferences;
  private final Map<Resource, List<Colocation>> thisWith = new LinkedHashMap<>();
  private final Map<Resource, List<Colocation>> withThis = new LinkedHashMap<>();
  private final Map<Resource, Integer> firstUnmanaged = new LinkedHashMap<>();

  /**
   * Sorts the colocations "A with B" by B's priority, then by B's kind. The colocation applied
   * first has the most influence on A's node. On a tie, a B with only one allowed node comes first,
   * because that B cannot follow A.
   */
  private final Comparator<Colocation> byPrimary =
      importance(Colocation::primary)
          .thenComparing(c -> !decidesFirst(c))
          .thenComparing(c -> c.primary().id());

  Colocations(Preferences preferences) {
    this.preferences = preferences;
  }

  /** The colocations "A with B" in which the given resource is A, the most important first. */
  List<Colocation> thisWith(Resource resource) {
    return thisWith.computeIfAbsent(resource, _ -> sorted(resource, true, byPrimary));
  }

  /** The colocations of other resources with this resource, the most important first. */
  List<Colocation> withThis(Resource resource) {
    return withThis.computeIfAbsent(resource, _ -> sorted(resource, false, BY_DEPENDENT));
  }

  List<Resource> primariesFirst(Resource resource, Predicate<Resource> open) {
    return Streams.stream(
            Traverser.<Resource>forGraph(each -> primaries(each).filter(open).toList())
                .depthFirstPostOrder(resource.top()))
        .filter(each -> each != resource.top())
        .toList();
  }

  private Stream<Resource> primaries(Resource resource) {
    return Stream.concat(
        own(resource, true).stream().map(colocation -> colocation.primary().top()),
        resource.children().stream().flatMap(this::primaries));
  }

  /** The colocations "resource with X" that affect promotion, including those of its bundle. */
  List<Colocation> thisInRole(Resource resource) {
    return inRole(resource, thisWith(resource), true);
  }

  /** The colocations "X with resource" that affect promotion, including those of its bundle. */
  List<Colocation> withThisInRole(Resource resource) {
    return inRole(resource, withThis(resource), false);
  }

  private List<Colocation> inRole(Resource resource, List<Colocation> own, boolean depends) {
    Resource bundle = resource.top().parent();
    if (bundle == null || bundle.instances().contains(resource)) {
      return own;
    }
    List<Colocation> all = new ArrayList<>(own);
    all.addAll(own(bundle, depends));
    return all;
  }

  private List<Colocation> sorted(
      Resource resource, boolean depends, Comparator<Colocation> order) {
    Set<Colocation> found = new LinkedHashSet<>();
    collect(resource, resource, depends, found);
    return ImmutableList.sortedCopyOf(order, found);
  }

  private static Comparator<Colocation> importance(Function<Colocation, Resource> other) {
    return Comparator.<Colocation>comparingInt(c -> -other.apply(c).priority())
        .thenComparing(c -> other.apply(c).kind(), Comparator.reverseOrder())
        .thenComparing(c -> !other.apply(c).promotable());
  }

  private boolean decidesFirst(Colocation colocation) {
    Resource primary = colocation.primary();
    Scores scores = preferences.scores(primary);
    return colocation.score() >= Score.INFINITY
        && primary.isPrimitive()
        && IntStream.range(0, scores.size()).filter(node -> scores.get(node) >= 0).count() == 1;
  }

  private List<Colocation> own(Resource resource, boolean depends) {
    return depends ? preferences.dependsOn(resource) : preferences.dependents(resource);
  }

  private void collect(Resource resource, Resource asked, boolean depends, Set<Colocation> into) {
    switch (resource.kind()) {
      case PRIMITIVE -> {
        if (resource == asked) {
          into.addAll(own(resource, depends));
          collectParent(resource, asked, depends, into);
        } else {
          for (Colocation colocation : own(resource, depends)) {
            if (colocation.explicit()) {
              into.add(colocation);
            }
          }
        }
      }
      case GROUP -> collectGroup(resource, asked, depends, into);
      case BUNDLE -> {
        if (asked == resource || resource.instances().contains(asked)) {
          into.addAll(own(resource, depends));
        }
      }
      case CLONE -> {
        into.addAll(own(resource, depends));
        collectParent(resource, asked, depends, into);
      }
    }
  }

  private void collectParent(
      Resource resource, Resource asked, boolean depends, Set<Colocation> into) {
    Resource parent = resource.parent();
    if (parent != null) {
      collect(parent, asked, depends, into);
    }
  }

  /** A group's colocations go to its first member if it is the dependent, else to its last. */
  private void collectGroup(Resource group, Resource asked, boolean depends, Set<Colocation> into) {
    List<Resource> members = group.children();
    if (members.isEmpty()) {
      return;
    }
    Resource spokesman = depends ? members.getFirst() : members.getLast();
    if (asked == group || asked == spokesman) {
      into.addAll(own(group, depends));
      collectParent(group, asked, depends, into);
      if (group.metaIs(ResourceOption.COLLOCATED)) {
        for (Resource member : members) {
          if (member != asked) {
            collect(member, asked, depends, into);
          }
        }
      }
    } else if (depends) {
      collectPastUnmanaged(group, asked, into);
    }
  }

  /**
   * Adds the group's mandatory colocations to a member that comes after an unmanaged member. In a
   * group [A, B], B normally obeys them by following A. An unmanaged A won't move, so B needs them.
   */
  private void collectPastUnmanaged(Resource group, Resource asked, Set<Colocation> into) {
    // The members' indexes grow with their position in the group.
    int first =
        firstUnmanaged.computeIfAbsent(
            group,
            _ ->
                group.children().stream()
                    .filter(member -> !member.status().managed())
                    .mapToInt(Resource::index)
                    .findFirst()
                    .orElse(Integer.MAX_VALUE));
    if (first < asked.index()) {
      own(group, true).stream().filter(c -> c.score() >= Score.INFINITY).forEach(into::add);
    }
  }
}
