package io.systole.admin.status;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ListMultimap;
import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.OrderingConstraint;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An ordering or colocation between two resources. Sets, tags and templates are resolved.
 *
 * @param primary the resource that {@code dependent} depends on. The name does not imply promotion
 * @param primaryDetail the action of {@code primary} in an ordering, or its role in a colocation;
 *     the empty string if there is none
 * @param score a colocation's score. An ordering has INFINITY (1000000) if mandatory, else 0
 */
public record Dependency(
    String constraint,
    Kind kind,
    String primary,
    String primaryDetail,
    String dependent,
    String dependentDetail,
    int score) {

  public enum Kind {
    ORDER,
    /** An ordering that only keeps two actions from running at the same time. */
    SERIALIZE,
    COLOCATION
  }

  public boolean mandatory() {
    return Math.abs(score) >= Score.INFINITY;
  }

  /** All dependencies. "Start A, then B" appears without its implied "stop B, then A". */
  static ImmutableList<Dependency> all(ClusterState cluster) {
    Preferences preferences = Preferences.of(cluster);
    Set<String> configured =
        cluster.cib().at("configuration", "constraints").stream()
            .flatMap(constraints -> constraints.children().stream())
            .map(Element::id)
            .collect(Collectors.toSet());
    Map<Set<String>, Dependency> all = new LinkedHashMap<>();
    Stream.concat(
            orders(preferences.orderings()),
            cluster.resources().stream()
                .flatMap(resource -> preferences.dependsOn(resource).stream())
                .map(Dependency::of))
        .filter(one -> configured.contains(one.constraint))
        .forEach(one ->
            all.putIfAbsent(ImmutableSet.of(one.constraint, one.primary, one.dependent), one));
    return ImmutableList.copyOf(all.values());
  }

  /**
   * Converts orderings to dependencies. For "C waits for A or B", the scheduler puts a pseudo
   * action before C. This method skips that action, and makes C depend on A and B directly.
   */
  private static Stream<Dependency> orders(List<OrderingConstraint> orders) {
    ListMultimap<String, OrderingConstraint.End> beforePoint = ArrayListMultimap.create();
    orders.stream()
        .filter(order -> order.then().resource() == null)
        .forEach(order -> beforePoint.put(order.then().operation(), order.first()));
    return orders.stream()
        .filter(order -> !order.relations().contains(OrderingRelation.THEN_IMPLIES_FIRST))
        .flatMap(order ->
            (order.first().resource() == null
                    ? beforePoint.get(order.first().operation())
                    : List.of(order.first()))
                .stream().flatMap(first -> of(order, first).stream()));
  }

  private static Optional<Dependency> of(OrderingConstraint order, OrderingConstraint.End first) {
    Resource primary = first.resource();
    Resource dependent = order.then().resource();
    if (primary == null || dependent == null) {
      return Optional.empty();
    }
    boolean mandatory =
        order.relations().contains(OrderingRelation.FIRST_IMPLIES_THEN)
            || order.relations().contains(OrderingRelation.ASYMMETRIC);
    return Optional.of(
        new Dependency(
            order.id(),
            order.relations().contains(OrderingRelation.SERIALIZE) ? Kind.SERIALIZE : Kind.ORDER,
            name(primary),
            first.operation(),
            name(dependent),
            order.then().operation(),
            mandatory ? Score.INFINITY : 0));
  }

  private static Dependency of(Colocation one) {
    return new Dependency(
        one.id(),
        Kind.COLOCATION,
        name(one.primary()),
        role(one.primaryRole()),
        name(one.dependent()),
        role(one.dependentRole()),
        one.score());
  }

  /** The id to display: for a resource inside a clone or bundle, that of the clone or bundle. */
  private static String name(Resource resource) {
    return resource.top().isClone() || resource.top().isBundle()
        ? resource.top().id()
        : resource.id();
  }

  private static String role(Role role) {
    return role == Role.UNKNOWN ? "" : role.text();
  }
}
