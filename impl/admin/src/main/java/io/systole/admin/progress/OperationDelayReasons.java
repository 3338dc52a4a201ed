package io.systole.admin.progress;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import io.systole.admin.progress.RunningOperation.Activity;
import io.systole.admin.progress.WaitingAction.Cause;
import io.systole.admin.progress.WaitingAction.Kind;
import io.systole.admin.progress.WaitingAction.Limit;
import io.systole.cib.NodeState;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.protocol.operations.OrderAdmissionLimits;
import io.systole.protocol.status.NodeActionLimits;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds why the DC holds back an operation that waits for no other action. */
final class OperationDelayReasons {

  private final ClusterState cluster;
  private final ImmutableListMultimap<String, RunningOperation> byNode;

  /** Maps a node to its {@code <lrm_resources>}, which has its limit of parallel operations. */
  private final Map<String, Element> reports = new HashMap<>();

  private final List<String> withoutController = new ArrayList<>();

  OperationDelayReasons(
      ClusterState cluster, List<RunningOperation> running, List<String> missingControllers) {
    this.cluster = cluster;
    this.byNode = Multimaps.index(running, RunningOperation::node);
    for (NodeState state : NodeState.all(cluster.cib())) {
      Node node = cluster.node(state.uname());
      if (node != null && node.isMember() && node.online()) {
        reports.put(
            node.name(),
            state.element().at("lrm", "lrm_resources").orElse(Element.of("lrm_resources")));
        if (!node.unclean()
            && !node.pending()
            && missingControllers.stream().anyMatch(name -> NodeName.same(name, node.name()))) {
          withoutController.add(node.name());
        }
      }
    }
  }

  boolean lacksController() {
    return !withoutController.isEmpty();
  }

  /** The reason why an {@code <rsc_op>} must wait; empty if the operation may begin. */
  Optional<Cause> obstacle(Element order) {
    String node = order.attribute("on_node", "");
    String operation = order.attribute("operation", "");
    String performer = order.attribute("router_node", node);
    if (withoutController.contains(performer)) {
      return Optional.of(Cause.ofNode(Kind.CONTROLLER, performer));
    }
    return reachedOn(node)
        .or(this::reachedInCluster)
        .or(() -> reachedByMigrations(node).filter(_ -> operation.startsWith("migrate_")))
        .filter(_ -> !order.has(LedgerXmlNames.URGENT))
        .map(limit -> Cause.ofLimit(limit, node))
        .or(() ->
            withoutController.stream()
                .filter(_ -> Task.of(operation).activates())
                .findFirst()
                .map(name -> Cause.ofNode(Kind.CONTROLLER, name)));
  }

  private Optional<Limit> reachedOn(String node) {
    Optional<OrderAdmissionLimits.Places> own =
        Optional.ofNullable(reports.get(node)).flatMap(NodeActionLimits::reportedIn);
    Limit set = limit(ClusterOption.NODE_ACTION_LIMIT);
    OrderAdmissionLimits.Places places =
        reports.containsKey(node)
            ? NodeActionLimits.ofMember(own, set.count())
            : NodeActionLimits.ofRemoteNode(set.count());
    String option =
        own.filter(OrderAdmissionLimits.Places::withProbes).isPresent()
            ? NodeActionLimits.VARIABLE
            : set.option();
    return reached(
        new Limit(option, places.count()),
        byNode.get(node).stream()
            .filter(one -> places.withProbes() || one.activity() != Activity.PROBING)
            .count());
  }

  private Optional<Limit> reachedInCluster() {
    return reached(limit(ClusterOption.BATCH_LIMIT), byNode.size())
        .filter(limit -> limit.count() > 0);
  }

  private Optional<Limit> reachedByMigrations(String node) {
    return reached(
        limit(ClusterOption.MIGRATION_LIMIT),
        byNode.get(node).stream().filter(one -> one.activity() == Activity.MIGRATING).count());
  }

  private static Optional<Limit> reached(Limit limit, long used) {
    return limit.count() >= 0 && used >= limit.count() ? Optional.of(limit) : Optional.empty();
  }

  private Limit limit(ClusterOption option) {
    return new Limit(option.word(), Values.integer(cluster.options().text(option), -1));
  }
}
