package io.systole.admin.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.graph.Traverser;
import io.systole.admin.AdminException;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.preferences.LocationScores;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resources with the nodes on which they run and the constraints between them.
 *
 * @param dependencies the orderings, then the colocations
 * @param resources the top-level resources, in the order of the configuration
 */
public record ResourceGraph(
    ImmutableList<ClusterStatus.Node> nodes,
    ImmutableList<ClusterStatus.Resource> resources,
    ImmutableList<Dependency> dependencies,
    ImmutableList<Location> locations) {

  /**
   * The score that a location constraint gives a node now.
   *
   * @param constraint the id of the constraint, or of its rule
   * @param promoted whether the score applies only to the promoted role
   */
  public record Location(
      String constraint, String resource, String node, int score, boolean promoted) {

    public static ImmutableList<Location> all(ClusterState cluster) {
      return LocationScores.of(cluster).stream()
          .map(one ->
              new Location(
                  one.id(),
                  one.resource().configId(),
                  one.node().name(),
                  one.score(),
                  one.promoted()))
          .distinct()
          .collect(toImmutableList());
    }
  }

  public static ResourceGraph of(Element cib, long nowEpochSeconds) {
    ClusterStatus status = ClusterStatus.of(cib, nowEpochSeconds);
    ClusterState cluster =
        ClusterState.read(InMemoryCibUpgrade.of(cib), nowEpochSeconds, Origin.LIVE);
    return new ResourceGraph(
        status.nodes().values().asList(),
        status.resources(),
        Dependency.all(cluster),
        Location.all(cluster));
  }

  /** Maps the id of each resource to the id of its top-level resource, which may be itself. */
  public ImmutableMap<String, String> outermost() {
    ImmutableMap.Builder<String, String> tops = ImmutableMap.builder();
    resources.forEach(top -> top.all().forEach(part -> tops.put(part.id(), top.id())));
    return tops.buildKeepingLast();
  }

  /** The subgraph of a resource, all its dependencies, and all its dependents. */
  public ResourceGraph around(String id) throws AdminException {
    ImmutableMap<String, String> tops = outermost();
    String start = tops.get(id);
    if (start == null) {
      throw AdminException.noSuch("resource", id, tops.keySet());
    }
    SetMultimap<String, String> dependents = HashMultimap.create();
    SetMultimap<String, String> primaries = HashMultimap.create();
    for (Dependency one : dependencies) {
      dependents.put(tops.getOrDefault(one.primary(), ""), tops.getOrDefault(one.dependent(), ""));
    }
    Multimaps.invertFrom(dependents, primaries);
    Set<String> kept =
        Sets.newHashSet(Traverser.<String>forGraph(dependents::get).breadthFirst(start));
    Iterables.addAll(kept, Traverser.<String>forGraph(primaries::get).breadthFirst(start));
    return only(kept);
  }

  /** The subgraph of a resource and the resources that share a constraint with it. */
  public ResourceGraph beside(String id) {
    ImmutableMap<String, String> tops = outermost();
    String own = tops.getOrDefault(id, id);
    ResourceGraph direct =
        new ResourceGraph(
            nodes,
            resources,
            dependencies.stream()
                .filter(one ->
                    own.equals(tops.get(one.primary())) || own.equals(tops.get(one.dependent())))
                .collect(toImmutableList()),
            locations);
    return direct.only(
        Stream.concat(
                Stream.of(own),
                direct.dependencies.stream()
                    .flatMap(one -> Stream.of(one.primary(), one.dependent()))
                    .map(tops::get))
            .filter(Objects::nonNull)
            .collect(Collectors.toSet()));
  }

  /** Asks for the graph, as far as the user may see it. */
  public record Graph() implements CibQuestion<ResourceGraph> {
    @Override
    public Class<ResourceGraph> result() {
      return ResourceGraph.class;
    }

    @Override
    public ResourceGraph answer(CibWithAclUser view) {
      long now = SavedCib.now(view.whole());
      return new StatusFilter(view.visibility()).graph(view.whole(), now);
    }
  }

  private ResourceGraph only(Set<String> kept) {
    ImmutableMap<String, String> tops = outermost();
    Predicate<String> isKept = name -> kept.contains(tops.get(name));
    return new ResourceGraph(
        nodes,
        resources.stream().filter(one -> isKept.test(one.id())).collect(toImmutableList()),
        dependencies.stream()
            .filter(one -> isKept.test(one.primary()) && isKept.test(one.dependent()))
            .collect(toImmutableList()),
        locations.stream().filter(one -> isKept.test(one.resource())).collect(toImmutableList()));
  }
}
