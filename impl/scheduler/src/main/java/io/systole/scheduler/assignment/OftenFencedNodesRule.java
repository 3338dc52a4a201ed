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
 * Resources tied to that service by mandatory constraints are admitted too. They all stay admitted
 * only if more members or instances then run. An admitted resource still prefers every other node:
 * see {@link NodeRanking}.
 */
final class OftenFencedNodesRule {

  /** The most clones to try without the repeatedly fenced nodes. Each try is a full assignment. */
  private static final int MAX_TESTED_CLONES = 32;

  private final ClusterState cluster;
  private final Preferences preferences;
  private final SetMultimap<Resource, Resource> ties = LinkedHashMultimap.create();
  private final Set<Resource> admitted = new LinkedHashSet<>();

  /** For services that need a repeatedly fenced node: their {@code Coverage} without such nodes. */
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
   * Bans a clone from the repeatedly fenced nodes unless a service needs the clone there. A clone
   * would otherwise start an instance on every node that it may use.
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

  /** Whether a service allowed on repeatedly fenced nodes needs this clone on the same node. */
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

  /** Measures how much of a service runs. Instances beyond the needed number do not count. */
  private final class Coverage {

    /** When measuring how much of a service runs, a promotion counts as this many primitives. */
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
     * Returns the bonus that promotion adds to a service's count of running primitives. An
     * unpromoted instance on a repeatedly fenced node adds 1, because it may be promoted later. An
     * agent can set a promotion score only after its instance has started.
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
