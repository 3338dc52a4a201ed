package io.systole.scheduler.preferences;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.history.Duty;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sorts resources into families. Constraints, collectives and remote nodes tie the members of a
 * family together, so a reason to replan one member is a reason to replan all.
 */
public final class Families {
  private final ClusterState cluster;
  private final int[] heads;
  private final ListMultimap<String, Resource> byName =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();

  record Family(List<Resource> members, List<Duty> duties) {}

  private Families(ClusterState cluster) {
    this.cluster = cluster;
    this.heads = IntStream.range(0, cluster.resources().size()).toArray();
  }

  /** Builds the families from the configuration and from where the resources run. */
  public static Families of(ClusterState cluster, Preferences preferences) {
    Families families = new Families(cluster);
    families.tieByConfiguration(preferences);
    return families;
  }

  /** The member that represents the family of a resource. */
  public Resource representative(Resource member) {
    return cluster.resources().get(head(member));
  }

  /** Groups the duties by family, and leaves out the duties of unknown resources. */
  static List<Family> of(ClusterState cluster, Preferences preferences, Collection<Duty> duties) {
    Families families = of(cluster, preferences);
    for (Duty duty : duties) {
      families.byName.get(duty.resource()).stream()
          .findFirst()
          .ifPresent(resource -> families.tie(resource, cluster.node(duty.node().value())));
    }
    return families.sort(duties);
  }

  private void tieByConfiguration(Preferences preferences) {
    for (Resource resource : cluster.resources()) {
      tie(resource, resource.outermost());
      tie(resource, resource.container());
      preferences.dependsOn(resource).forEach(one -> tie(resource, one.primary()));
      if (resource.isPrimitive()) {
        byName.put(resource.nameOnNodes(), resource);
        resource.status().running().forEach(node -> tie(resource, node));
      }
    }
    Map<String, Resource> atPoint = new LinkedHashMap<>();
    for (OrderingConstraint ordering : preferences.orderings()) {
      Resource first = ordering.first().resource();
      Resource then = ordering.then().resource();
      Resource known = first == null ? then : first;
      if (known != null) {
        String point = first == null ? ordering.first().operation() : ordering.then().operation();
        tie(known, first != null && then != null ? then : atPoint.putIfAbsent(point, known));
      }
    }
  }

  private void tie(Resource resource, @Nullable Node node) {
    tie(resource, node == null ? null : node.connection());
  }

  private void tie(Resource one, @Nullable Resource other) {
    if (other != null) {
      heads[head(other)] = head(one);
    }
  }

  private int head(Resource resource) {
    int index = resource.index();
    while (heads[index] != index) {
      heads[index] = heads[heads[index]];
      index = heads[index];
    }
    return index;
  }

  private List<Family> sort(Collection<Duty> duties) {
    ListMultimap<Integer, Duty> owed = MultimapBuilder.linkedHashKeys().arrayListValues().build();
    ListMultimap<Integer, Resource> members =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    for (Duty duty : duties) {
      byName.get(duty.resource()).stream().findFirst().ifPresent(one -> owed.put(head(one), duty));
    }
    cluster.resources().stream()
        .filter(one -> owed.containsKey(head(one)))
        .forEach(one -> members.put(head(one), one));
    return owed.keySet().stream()
        .map(head -> new Family(members.get(head), owed.get(head)))
        .toList();
  }
}
