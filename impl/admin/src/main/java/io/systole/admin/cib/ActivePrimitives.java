package io.systole.admin.cib;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import io.systole.admin.AdminException;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the primitives of a resource, and the nodes on which they are active. */
public final class ActivePrimitives {

  private ActivePrimitives() {}

  /** The resource of an id, or all its instances if it is cloned. Fails if there is none. */
  public static List<Resource> instances(ClusterState cluster, String id) throws AdminException {
    List<Resource> found = named(cluster, id);
    if (found.isEmpty()) {
      throw AdminException.noSuch("resource", id, CibFragments.resourceIds(cluster.cib()));
    }
    return found;
  }

  /** The id of a primitive without the number of its instance. */
  public static String configuredId(String id) {
    int colon = id.indexOf(':');
    return colon < 0 ? id : id.substring(0, colon);
  }

  /** The primitive with this id, or its instance 0 if it is cloned. Orphans are ignored. */
  public static Optional<Resource> configured(ClusterState cluster, String id) {
    return Stream.of(id, configuredId(id) + ":0")
        .flatMap(name -> Stream.ofNullable(cluster.resource(name)))
        .filter(one -> one.isPrimitive() && !one.orphan())
        .findFirst();
  }

  /** Finds a node by its name, ignoring case. Fails if there is none. */
  public static Node node(ClusterState cluster, String name) throws AdminException {
    Node node = cluster.node(name);
    if (node == null) {
      throw AdminException.noSuch("node", name, CibFragments.nodeNames(cluster.cib()));
    }
    return node;
  }

  /** The id of each primitive, without instance number, once per node on which it is active. */
  public static Multiset<String> active(ClusterState cluster) {
    return cluster.resources().stream()
        .filter(Resource::isPrimitive)
        .collect(
            ImmutableMultiset.toImmutableMultiset(
                Resource::configId, one -> one.status().running().size()));
  }

  /** The nodes of all instances of a resource; none if it does not exist. */
  public static List<String> places(ClusterState cluster, String id) {
    List<Resource> found = named(cluster, id);
    return found.isEmpty() ? List.of() : nodes(found, false).stream().map(Node::name).toList();
  }

  /** The nodes on which a resource has the promoted role; none if it does not exist. */
  public static List<String> promoted(ClusterState cluster, String id) {
    List<Resource> found = named(cluster, id);
    return found.isEmpty() ? List.of() : nodes(found, true).stream().map(Node::name).toList();
  }

  public static Stream<Resource> primitives(Resource resource) {
    return resource.isPrimitive()
        ? Stream.of(resource)
        : resource.children().stream().flatMap(ActivePrimitives::primitives);
  }

  public static List<Node> nodes(Resource resource) {
    return nodes(List.of(resource), false);
  }

  /**
   * The nodes where the instances are active, in the cluster's order of nodes. For a bundle, these
   * are the nodes that host the containers.
   */
  public static List<Node> nodes(List<Resource> instances, boolean promoted) {
    boolean onHosts = instances.getFirst().isBundle();
    return instances.stream()
        .flatMap(ActivePrimitives::primitives)
        .filter(primitive -> !promoted || primitive.status().role() == Role.PROMOTED)
        .flatMap(primitive -> primitive.status().running().stream())
        .flatMap(node -> onHosts ? hosts(node) : Stream.of(node))
        .distinct()
        .sorted(Comparator.comparingInt(Node::index))
        .toList();
  }

  private static Stream<Node> hosts(Node node) {
    Resource connection = node.isReplica() ? node.connection() : null;
    Resource container = connection == null ? null : connection.container();
    return container == null ? Stream.of(node) : container.status().running().stream();
  }

  /** How many primitives of a resource are active. A migrating primitive counts once. */
  public static long count(ClusterState cluster, String id) {
    return named(cluster, id).stream()
        .flatMap(ActivePrimitives::primitives)
        .filter(one -> !one.orphan() && !one.status().running().isEmpty())
        .count();
  }

  private static List<Resource> named(ClusterState cluster, String id) {
    return cluster.resources().stream()
        .filter(one -> one.id().equals(id) || one.configId().equals(id))
        .toList();
  }
}
