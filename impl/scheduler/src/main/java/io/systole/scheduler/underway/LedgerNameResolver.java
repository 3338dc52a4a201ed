package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.kernel.NodeName;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the resources and nodes that entries of the ledger name. */
public final class LedgerNameResolver {
  private final ClusterState cluster;
  private final ListMultimap<String, Resource> byName =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();

  public LedgerNameResolver(ClusterState cluster) {
    this.cluster = cluster;
  }

  public static String withoutNumber(String instance) {
    return instance.replaceFirst(":\\d+$", "");
  }

  /** Whether a node runs orders and reports their results. */
  public static boolean isReachable(@Nullable Node node) {
    return node != null && node.online() && !node.unclean() && !node.remoteRequiresReset();
  }

  /** The primitives that have this name in the nodes' histories and in the ledger. */
  public List<Resource> named(String name) {
    if (byName.isEmpty()) {
      cluster.resources().stream()
          .filter(Resource::isPrimitive)
          .forEach(one -> byName.put(one.nameOnNodes(), one));
    }
    // If "db:1" is unknown, try "db". The clone may have been changed from unique to anonymous.
    return byName.get(byName.containsKey(name) ? name : withoutNumber(name));
  }

  /** Finds a primitive by name, and prefers the instance that has a history on the node. */
  public Optional<Resource> on(String name, Node node) {
    List<Resource> all = named(name);
    return all.stream()
        .filter(one -> one.status().histories().containsKey(node))
        .findFirst()
        .or(() -> all.stream().findFirst());
  }

  public boolean runs(String name, @Nullable Node node) {
    return named(name).stream().anyMatch(one -> one.status().running().contains(node));
  }

  public Node node(NodeName name) {
    return requireNonNull(cluster.node(name.value()));
  }

  /** The last finished, non-recurring operation in a resource's history on a node. */
  public Optional<HistoryEntry> last(String name, Node node) {
    return on(name, node).map(one -> one.status().histories().get(node)).stream()
        .flatMap(history -> history.entries().stream())
        .filter(entry -> entry.id().equals(name + "_last_0"))
        .findFirst();
  }

  /** Whether a primitive must stop, as after a failure, a deletion or the loss of a ticket. */
  public static boolean mustEnd(Resource resource) {
    ResourceStatus status = resource.status();
    return resource.isPrimitive()
        && (resource.orphan()
            || status.failed()
            || !status.mustStopOn().isEmpty()
            || resource.contents().stream()
                .anyMatch(one -> one.isConnection() && one.status().failed())
            || status.possiblyActive()
            || status.lacksTicket()
            || status.running().stream()
                .anyMatch(node -> node.isMember() && (node.shutdown() || !isReachable(node))));
  }
}
