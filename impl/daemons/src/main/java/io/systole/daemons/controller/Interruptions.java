package io.systole.daemons.controller;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.ClusterEvent.Interruption;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the services that a failure interrupts. It reads the whole state of the cluster only for
 * the loss of a node and the failure of a clone's instance. For the journal's thread alone.
 */
final class Interruptions {

  /** The most interruptions of one event. */
  private static final int MAX_INTERRUPTIONS = 1000;

  private final Map<String, Place> places = new HashMap<>();
  private Optional<Element> indexed = Optional.empty();

  /** The position of a primitive in the configuration. */
  private record Place(String service, boolean cloned, boolean fencing) {}

  /** The effect of losing nodes. */
  record Loss(boolean expected, ImmutableList<Interruption> interrupted) {}

  /** The top-level resource; the resource itself if it is not configured. */
  String service(Cib cib, String resource) {
    return place(cib, resource).map(Place::service).orElse(resource);
  }

  /**
   * The effect of losing a node.
   *
   * @param gone all nodes that were lost together with it
   */
  static Loss ofNode(ClusterState cluster, String name, Predicate<String> gone) {
    Node node = cluster.node(name);
    if (node == null) {
      return new Loss(true, ImmutableList.of());
    }
    boolean idle = node.running().stream().noneMatch(resource -> resource.status().managed());
    boolean expected = idle && (node.shutdown() || !node.expectedUp());
    return new Loss(expected, expected ? ImmutableList.of() : on(node, _ -> true, gone));
  }

  /** The effect of an operation that has failed, or has stopped or demoted a resource. */
  ImmutableList<Interruption> ofOperation(Cib cib, OperationOutcome outcome) {
    Optional<Place> place = place(cib, outcome.resource()).filter(known -> !known.fencing());
    if (place.isEmpty()) {
      return ImmutableList.of();
    }
    boolean promoted =
        outcome.operation().equals("promote") || outcome.operation().equals("demote");
    if (!place.get().cloned() || promoted) {
      return ImmutableList.of(
          new Interruption(
              place.get().service(), ClusterEvent.primitive(outcome.resource()), promoted));
    }
    Node node = outcome.failed() ? Services.present(cib.root()).node(outcome.node()) : null;
    return node == null
        ? ImmutableList.of()
        : on(
            node,
            one -> one.configId().equals(ClusterEvent.primitive(outcome.resource())),
            outcome.node()::equals);
  }

  /**
   * The facts of an operation that decide on its effect.
   *
   * @param node where it ran
   */
  record OperationOutcome(String resource, String node, String operation, boolean failed) {}

  private static ImmutableList<Interruption> on(
      Node node, Predicate<Resource> meant, Predicate<String> gone) {
    return node.running().stream()
        .filter(
            one -> one.isPrimitive() && !one.orphan() && !one.isFenceDevice() && meant.test(one))
        .filter(one -> isNeeded(one, gone))
        .map(one -> new Interruption(one.outermost().id(), one.configId(), one.top().promotable()))
        .distinct()
        .limit(MAX_INTERRUPTIONS)
        .collect(ImmutableList.toImmutableList());
  }

  /** A clone works while one instance runs, and a promotable one while one is promoted. */
  private static boolean isNeeded(Resource primitive, Predicate<String> gone) {
    Resource top = primitive.top();
    Predicate<Resource> serves = one -> !top.promotable() || one.status().role() == Role.PROMOTED;
    return serves.test(primitive)
        && top.instances().stream()
            .flatMap(one -> (one.isPrimitive() ? List.of(one) : one.children()).stream())
            .filter(one -> one.configId().equals(primitive.configId()) && serves.test(one))
            .flatMap(one -> one.status().running().stream())
            .allMatch(node -> gone.test(node.name()));
  }

  private Optional<Place> place(Cib cib, String resource) {
    Optional<Element> resources = cib.configuration().child("resources");
    if (!resources.equals(indexed)) {
      indexed = resources;
      places.clear();
      resources.ifPresent(all -> all.children().forEach(this::index));
    }
    return Optional.ofNullable(places.get(ClusterEvent.primitive(resource)));
  }

  private void index(Element service) {
    boolean cloned = !service.is("primitive") && !service.is("group");
    service
        .descendants()
        .filter(one -> one.is("primitive"))
        .forEach(one ->
            places.put(
                one.id(),
                new Place(service.id(), cloned, one.attribute("class", "").equals("stonith"))));
  }
}
