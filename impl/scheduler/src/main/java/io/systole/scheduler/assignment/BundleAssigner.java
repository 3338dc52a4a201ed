package io.systole.scheduler.assignment;

import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.BundleReplica;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Spreads a bundle's containers over the nodes, then assigns the other parts of each replica. */
final class BundleAssigner {

  private final AssignmentBuilder assignment;
  private final Assigner assigner;
  private final InstanceSpreader spreading;
  private final InstanceRanking order;
  private final ColocationApplier effect;

  BundleAssigner(
      AssignmentBuilder assignment,
      Assigner assigner,
      InstanceSpreader spreading,
      InstanceRanking order,
      ColocationApplier effect) {
    this.assignment = assignment;
    this.assigner = assigner;
    this.spreading = spreading;
    this.order = order;
    this.effect = effect;
  }

  @Nullable Node assign(Resource bundle, @Nullable Node prefer, boolean stopIfNone) {
    int index = bundle.index();
    if (assignment.assigning[index]) {
      return null;
    }
    if (!assignment.provisional(bundle)) {
      assignment.show(bundle);
      return null;
    }
    assignment.assigning[index] = true;
    assignment.show(bundle);
    order.sort(bundle);
    int wanted = bundle.replicas().size();
    spreading.spread(bundle, new InstanceSpreader.Limit(bundle.replicasPerHost(), wanted));
    for (BundleReplica replica : bundle.replicas()) {
      assignParts(bundle, replica, prefer, stopIfNone);
    }
    Resource content = bundle.content();
    if (content != null) {
      openReplicas(bundle, content);
      assigner.assign(content, prefer, stopIfNone);
    }
    assignment.provisional[index] = false;
    assignment.assigning[index] = false;
    return null;
  }

  private void assignParts(
      Resource bundle, BundleReplica replica, @Nullable Node prefer, boolean stopIfNone) {
    Resource address = replica.address();
    if (address != null) {
      assigner.assign(address, prefer, stopIfNone);
    }
    Resource connection = replica.connection();
    if (connection != null) {
      keepToOuterConnection(replica.container(), connection);
      assigner.assign(connection, prefer, stopIfNone);
    }
    Resource instance = replica.instance();
    Resource content = bundle.content();
    if (instance != null && connection != null && content != null) {
      // Assigning an instance normally assigns its whole clone first, which would pick any node.
      // Prevent that by marking the clone as already in progress.
      Node node = assignment.cluster.node(connection.id());
      keepToReplica(instance, node);
      assignment.assigning[content.index()] = true;
      assigner.assign(instance, node, stopIfNone);
      assignment.assigning[content.index()] = false;
    }
  }

  /** If a container runs on remote node R, keeps the container's connection on R's host. */
  private void keepToOuterConnection(Resource container, Resource connection) {
    Node host = assignment.location(container);
    Resource outer = host == null ? null : host.connection();
    if (outer != null) {
      Colocation colocation =
          new Colocation(
              "#replica-remote-with-host-remote",
              connection,
              outer,
              Score.INFINITY,
              Role.UNKNOWN,
              Role.UNKNOWN,
              "#uname",
              true,
              false);
      effect.apply(colocation, connection, outer);
    }
  }

  private void keepToReplica(Resource instance, @Nullable Node node) {
    Scores table = assignment.scores(instance);
    for (int i = 0; i < table.size(); i++) {
      if (!table.has(i)) {
        continue;
      }
      if (node != null && i == node.index()) {
        table.add(i, Score.INFINITY);
      } else {
        table.set(i, -Score.INFINITY);
      }
    }
  }

  private void openReplicas(Resource bundle, Resource content) {
    List<Node> inside =
        bundle.replicas().stream()
            .map(BundleReplica::connection)
            .filter(c -> c != null)
            .map(c -> assignment.cluster.node(c.id()))
            .toList();
    Scores table = assignment.scores(content);
    for (int i = 0; i < table.size(); i++) {
      if (table.has(i)) {
        table.set(i, inside.contains(assignment.node(i)) ? 0 : -Score.INFINITY);
      }
    }
  }
}
