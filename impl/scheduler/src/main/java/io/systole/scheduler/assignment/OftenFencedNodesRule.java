package io.systole.scheduler.assignment;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.graph.Traverser;
import io.systole.cib.options.ResourceOption;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.OrderingConstraint;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Uses repeatedly fenced nodes only as a last choice. The rule first tries an assignment without
 * these nodes. A service that cannot run fully that way is <i>admitted</i>: it may use these nodes.
 * Resources tied to that service by mandatory constraints are admitted too. The admission is undone
 * if the service runs no better than in the first assignment. An admitted resource still prefers
 * every other node: see {@link NodeRanking}.
 */
final class OftenFencedNodesRule {

  /** Limits the clones that {@code dismissClones} checks; each costs a full assignment. */
  private static final int MAX_TESTED_CLONES = 32;

  private final ClusterState cluster;
  private final Preferences preferences;
  private final SetMultimap<Resource, Resource> ties = LinkedHashMultimap.create();
  private final Set<Resource> admitted = new LinkedHashSet<>();

  /** How much of each incomplete service runs if it avoids the repeatedly fenced nodes. */
  private final Map<Resource, Integer> without = new LinkedHashMap<>();

  private OftenFencedNodesRule(ClusterState cluster, Preferences preferences) {
    this.cluster = cluster;
    this.preferences = preferences;
  }

  static Assignment assign(ClusterState cluster, Preferences preferences, boolean traced) {
    Set<Resource> admitted =
        cluster.nodes().stream().anyMatch(node -> node.held() && node.online())
            ? new OftenFencedNodesRule(cluster, preferences).admit()
            : ImmutableSet.of();
    return new Assigner(cluster, preferences, admitted, traced).assign();
  }

  private Set<Resource> admit() {
    findTies();
    List<Set<Resource>> families = new ArrayList<>();
    Assignment assignment = assignment();
    // Letting one service use the repeatedly fenced nodes can leave another service without a node.
    // So assign again until no further service needs these nodes.
    while (families.addAll(admitIncomplete(assignment))) {
      assignment = assignment();
    }
    for (Set<Resource> family : families) {
      if (!gains(family, assignment)) {
        admitted.removeAll(family);
      }
    }
    if (!admitted.isEmpty()) {
      dismissClones();
    }
    return admitted;
  }

  private void findTies() {
    for (Resource resource : cluster.resources()) {
      for (Colocation colocation : preferences.dependsOn(resource)) {
        if (colocation.mandatory()) {
          tie(colocation.dependent(), colocation.primary());
        }
      }
    }
    for (OrderingConstraint ordering : preferences.orderings()) {
      Resource first = ordering.first().resource();
      Resource then = ordering.then().resource();
      if (first != null && then != null && needsLocalInstance(then, first)) {
        tie(first, then);
      }
    }
  }

  private void tie(Resource one, Resource other) {
    ties.put(one.outermost(), other.outermost());
    ties.put(other.outermost(), one.outermost());
  }

  private List<Set<Resource>> admitIncomplete(Assignment assignment) {
    List<Resource> incomplete =
        cluster.topLevel().stream()
            .filter(service -> !admitted.contains(service))
            .filter(service -> new Coverage(service).isLacking(assignment))
            .toList();
    List<Set<Resource>> families = new ArrayList<>();
    for (Resource service : incomplete) {
      without.put(service, new Coverage(service).in(assignment));
      if (!admitted.contains(service)) {
        families.add(
            ImmutableSet.copyOf(Traverser.<Resource>forGraph(ties::get).breadthFirst(service)));
        admitted.addAll(families.getLast());
      }
    }
    return families;
  }

  private boolean gains(Set<Resource> family, Assignment assignment) {
    return family.stream()
        .anyMatch(service ->
            new Coverage(service).in(assignment)
                > without.getOrDefault(service, Integer.MAX_VALUE));
  }

  /**
   * Keeps clones off nodes that were fenced repeatedly, unless less of some service would then run.
   * Otherwise a clone would start an instance on every such node.
   */
  private void dismissClones() {
    Assignment all = assignment();
    List<Resource> clones =
        admitted.stream()
            .filter(service -> isCollective(service) && !without.containsKey(service))
            .filter(clone -> !precedesIncomplete(clone))
            .limit(MAX_TESTED_CLONES)
            .toList();
    for (Resource clone : clones) {
      admitted.remove(clone);
      Assignment fewer = assignment();
      if (cluster.topLevel().stream()
          .map(Coverage::new)
          .anyMatch(service -> service.in(fewer) < service.in(all))) {
        admitted.add(clone);
      }
    }
  }

  /** Whether a service that may use often-fenced nodes waits for the clone's local instance. */
  private boolean precedesIncomplete(Resource clone) {
    return preferences.orderings().stream()
        .anyMatch(ordering -> {
          Resource first = ordering.first().resource();
          Resource then = ordering.then().resource();
          return first != null
              && then != null
              && first.outermost() == clone
              && then.outermost() != clone
              && admitted.contains(then.outermost())
              && needsLocalInstance(then, first);
        });
  }

  private static boolean needsLocalInstance(Resource then, Resource first) {
    return isCollective(first.outermost())
        && (then.outermost().isBundle()
            || (then.outermost().isClone() && then.outermost().interleave()));
  }

  private static boolean isCollective(Resource resource) {
    return resource.isClone() || resource.isBundle();
  }

  /** Whether a primitive will run. Inside a container, the container must have a node too. */
  private static boolean runs(Resource primitive, Assignment assignment) {
    Node node = assignment.node(primitive);
    Resource connection = node == null ? null : node.connection();
    Resource container = connection == null ? null : connection.container();
    return node != null && (container == null || assignment.location(container) != null);
  }

  private Assignment assignment() {
    return new Assigner(cluster, preferences, admitted, false).assign();
  }

  /** Rates a service by its running primitives. Spare instances of a clone add no points. */
  private final class Coverage {

    /** The points for having a promoted instance. A running primitive earns one point. */
    private static final int PROMOTED = 2;

    private final Resource whole;
    private final List<Resource> instances;
    private final int needed;
    private final boolean promotes;

    Coverage(Resource service) {
      Resource content = service.isBundle() ? service.content() : null;
      whole = content == null ? service : content;
      instances = isCollective(whole) ? whole.instances() : List.of(whole);
      needed =
          whole.isClone() && whole.unique() && content == null
              ? whole.cloneMax()
              : Math.max(1, service.metaNumber(ResourceOption.CLONE_MIN));
      promotes =
          whole.promotable()
              && whole.promotedMax() > 0
              && !cluster.promotionForbidden().contains(whole)
              && !whole
                  .meta("target-role")
                  .flatMap(Role::parse)
                  .equals(Optional.of(Role.UNPROMOTED));
    }

    boolean isLacking(Assignment assignment) {
      return in(assignment) < members(_ -> true) + (promotes ? PROMOTED : 0);
    }

    int in(Assignment assignment) {
      return members(member -> runs(member, assignment)) + (promotes ? promotion(assignment) : 0);
    }

    private int members(Predicate<Resource> counts) {
      return instances.stream()
          .map(instance -> instance.isGroup() ? instance.children() : List.of(instance))
          .map(members -> (int) members.stream().filter(counts).count())
          .sorted(Comparator.reverseOrder())
          .limit(needed)
          .reduce(0, Integer::sum);
    }

    /**
     * Rates a service's promotion: full points if an instance will be promoted. Otherwise, an
     * instance on a repeatedly fenced node earns one point, because it may be promoted later.
     * Agents can set a promotion score only after the start.
     */
    private int promotion(Assignment assignment) {
      if (instances.stream().anyMatch(one -> assignment.nextRole(one) == Role.PROMOTED)) {
        return PROMOTED;
      }
      return whole.outermost().instances().stream()
              .map(assignment::location)
              .anyMatch(node -> node != null && node.held())
          ? 1
          : 0;
    }
  }
}
