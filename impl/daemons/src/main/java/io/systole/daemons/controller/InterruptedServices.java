package io.systole.daemons.controller;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.kernel.Task;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.ClusterEvent.Interruption;
import io.systole.scheduler.health.ClusterHealth;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the services that stop working because of a failure. The costlier {@code ClusterHealth} is
 * computed only for lost nodes and for clones, bundles and guests. Only the journal's thread may
 * use this.
 */
final class InterruptedServices {

  /** The most interrupted resources that one journal event lists. */
  private static final int MAX_INTERRUPTIONS = 1000;

  private final Map<String, Place> places = new HashMap<>();
  private final List<String> bundles = new ArrayList<>();
  private Optional<Element> indexed = Optional.empty();

  /** The state of each recently seen CIB. One transition's results often refer to the same CIB. */
  private final LoadingCache<Cib, ClusterState> states =
      CacheBuilder.newBuilder()
          .weakKeys()
          .weakValues()
          .build(CacheLoader.from(cib -> Services.present(cib.root())));

  /**
   * The service that a primitive belongs to.
   *
   * @param plain whether the service is an ordinary primitive or group, not a clone or guest
   * @param fencing whether the primitive is a fence device
   */
  private record Place(String service, boolean plain, boolean fencing) {}

  record Loss(boolean expected, ImmutableList<Interruption> interrupted) {}

  /** Returns the id of the resource's service. An unknown resource counts as its own service. */
  String service(Cib cib, String resource) {
    return place(cib, resource)
        .map(Place::service)
        .orElseGet(() ->
            bundles.stream()
                .filter(bundle -> resource.startsWith(bundle + "-"))
                .findFirst()
                .map(_ -> states.getUnchecked(cib).resource(resource))
                .map(part -> part.outermost().id())
                .orElse(resource));
  }

  /** The services that stop working when a node is lost, alone or along with other nodes. */
  static Loss ofNode(ClusterState cluster, String name, Predicate<String> gone) {
    Node node = cluster.node(name);
    if (node == null) {
      return new Loss(true, ImmutableList.of());
    }
    boolean idle = node.running().stream().noneMatch(resource -> resource.status().managed());
    boolean expected = idle && (node.shutdown() || !node.expectedUp());
    return new Loss(
        expected,
        expected
            ? ImmutableList.of()
            : new Effect(cluster, (_, place) -> gone.test(place.name())).of(node.running()));
  }

  static ImmutableList<Interruption> ofCluster(ClusterState cluster) {
    return new Effect(cluster, (_, _) -> true).withoutService(cluster.resources().stream());
  }

  /** The services that an operation interrupts. Call it for failures, stops and demotions. */
  ImmutableList<Interruption> ofOperation(Cib cib, OperationOutcome outcome) {
    Optional<Place> place = place(cib, outcome.resource());
    String id = ClusterEvent.primitive(outcome.resource());
    if (place.filter(Place::fencing).isPresent()) {
      return ImmutableList.of();
    }
    if (place.filter(Place::plain).isPresent()) {
      return ImmutableList.of(new Interruption(place.orElseThrow().service(), id, false));
    }
    ClusterState cluster = states.getUnchecked(cib);
    Effect effect =
        new Effect(
            cluster,
            (one, node) -> one.configId().equals(id) && node.name().equals(outcome.node()));
    List<Resource> instances =
        cluster.resources().stream().filter(one -> one.configId().equals(id)).toList();
    return Task.of(outcome.operation()) == Task.PROMOTE
            || Task.of(outcome.operation()) == Task.DEMOTE
        ? effect.withoutService(instances.stream().filter(effect.health::needsPromotion))
        : effect.of(
            instances.stream()
                .filter(one ->
                    one.status().running().stream()
                        .allMatch(node -> node.name().equals(outcome.node())))
                .toList());
  }

  record OperationOutcome(String resource, String node, String operation, boolean failed) {}

  private static final class Effect {
    final ClusterHealth health;
    private final ClusterState cluster;

    Effect(ClusterState cluster, BiPredicate<Resource, Node> lost) {
      this.cluster = cluster;
      health = new ClusterHealth(cluster, lost);
    }

    /** The services that this loss interrupts. In a promotable clone, only primaries matter. */
    ImmutableList<Interruption> of(List<Resource> lost) {
      return withoutService(
          lost.stream()
              .flatMap(this::withGuests)
              .filter(one -> !health.needsPromotion(one) || one.status().role() == Role.PROMOTED));
    }

    ImmutableList<Interruption> withoutService(Stream<Resource> lost) {
      return lost.filter(one ->
              one.isPrimitive()
                  && !one.isFenceDevice()
                  && health.isNeeded(one)
                  && !health.works(one.outermost()))
          .map(one ->
              new Interruption(one.outermost().id(), one.configId(), health.needsPromotion(one)))
          .distinct()
          .limit(MAX_INTERRUPTIONS)
          .collect(toImmutableList());
    }

    private Stream<Resource> withGuests(Resource container) {
      return Stream.concat(
          Stream.of(container),
          container.contents().stream()
              .flatMap(connection -> Stream.ofNullable(cluster.node(connection.id())))
              .flatMap(guest -> guest.running().stream()));
    }
  }

  private Optional<Place> place(Cib cib, String resource) {
    Optional<Element> resources = cib.configuration().child("resources");
    if (!resources.equals(indexed)) {
      indexed = resources;
      places.clear();
      bundles.clear();
      resources.ifPresent(all -> all.children().forEach(this::index));
    }
    return Optional.ofNullable(places.get(ClusterEvent.primitive(resource)));
  }

  private void index(Element service) {
    if (service.is("bundle")) {
      bundles.add(service.id());
    }
    boolean plain =
        (service.is("primitive") || service.is("group"))
            && service
                .descendants()
                .noneMatch(one ->
                    (one.is("primitive") && !one.has("class"))
                        || one.attribute("name", "").equals("remote-node"));
    service
        .descendants()
        .filter(one -> one.is("primitive"))
        .forEach(one ->
            places.put(
                one.id(),
                new Place(service.id(), plain, one.attribute("class", "").equals("stonith"))));
  }
}
