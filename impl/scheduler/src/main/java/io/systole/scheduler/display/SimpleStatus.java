package io.systole.scheduler.display;

import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The line that {@code crm_mon --simple-status} prints for Nagios.
 *
 * @param warns whether there is no DC, or a node is offline
 */
public record SimpleStatus(String line, boolean warns) {

  public static SimpleStatus of(ClusterState cluster) {
    List<String> problems = new ArrayList<>();
    if (cluster.nodes().stream().noneMatch(Node::coordinator)) {
      problems.add("No DC");
    }
    List<String> offline =
        cluster.nodes().stream()
            .filter(node -> !node.online())
            .map(node -> "offline node: " + node.name())
            .toList();
    if (!offline.isEmpty()) {
      problems.add(String.join(" ", offline));
    }
    return problems.isEmpty()
        ? new SimpleStatus("CLUSTER OK: " + counts(cluster), false)
        : new SimpleStatus("CLUSTER WARN: " + String.join(", ", problems), true);
  }

  private static String counts(ClusterState cluster) {
    long standby = count(cluster, Node::standby);
    long maintenance = count(cluster, node -> node.maintenance() && !node.standby());
    List<String> parts = new ArrayList<>();
    parts.add(counted(cluster.nodes().size() - standby - maintenance, "node") + " online");
    if (standby > 0) {
      parts.add(counted(standby, "standby node"));
    }
    if (maintenance > 0) {
      parts.add(counted(maintenance, "maintenance node"));
    }
    parts.add(counted(InstanceCounts.of(cluster).all(), "resource instance") + " configured");
    return String.join(", ", parts);
  }

  private static long count(ClusterState cluster, Predicate<Node> which) {
    return cluster.nodes().stream().filter(which).count();
  }

  private static String counted(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
