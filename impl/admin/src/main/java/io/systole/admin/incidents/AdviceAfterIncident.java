package io.systole.admin.incidents;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.incidents.Incident.Task;
import io.systole.node.journal.ClusterEvent;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.util.Optional;

/** Lists what an administrator still has to do after an incident, such as a clean-up. */
final class AdviceAfterIncident {

  private final Optional<ClusterState> present;
  private final Optional<ImmutableSortedMap<String, Boolean>> working;

  AdviceAfterIncident(Optional<ClusterState> present) {
    this.present = present;
    this.working = present.map(Services::working);
  }

  boolean isDown(String service) {
    return working.map(all -> !all.getOrDefault(service, true)).orElse(true);
  }

  static Task ofService(String service) {
    return new Task(service + " is still down", "systole why " + service);
  }

  Optional<Task> ofFailure(ClusterEvent.OperationEnded failure) {
    String id = ClusterEvent.primitive(failure.resource());
    if (present.isPresent() && !isCounted(present.get(), id, failure.node())) {
      return Optional.empty();
    }
    return Optional.of(
        new Task(
            "the failure of " + id + " on " + failure.node() + " is still counted",
            "remove its cause, then: systole resource cleanup " + id + " " + failure.node()));
  }

  /**
   * Returns the administrator's task for a lost node, or empty if the node is back.
   *
   * @param unfenced true if the last attempt to fence the node failed
   */
  Optional<Task> ofNode(String name, boolean unfenced) {
    Optional<Node> node = present.map(cluster -> cluster.node(name));
    if (node.map(Node::unclean).orElse(true) && unfenced) {
      return Optional.of(
          new Task(
              name + " could not be fenced, so its resources are not recovered",
              "repair its fence device; see: systole fence-history"));
    }
    if (present.isPresent() && node.map(Node::online).orElse(true)) {
      return Optional.empty();
    }
    return Optional.of(
        new Task(name + " has not returned", "examine it, then run there: systole cluster start"));
  }

  private static boolean isCounted(ClusterState cluster, String id, String nodeName) {
    Node node = cluster.node(nodeName);
    return node != null
        && cluster.resources().stream()
            .anyMatch(
                one -> one.configId().equals(id) && cluster.failCounts().effective(one, node) > 0);
  }
}
