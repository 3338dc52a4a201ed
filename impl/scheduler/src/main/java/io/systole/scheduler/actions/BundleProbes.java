package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.IF_ON_SAME_NODE;
import static io.systole.scheduler.preferences.OrderingRelation.NESTED_REMOTE_PROBE;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;

import io.systole.kernel.Task;
import io.systole.scheduler.state.BundleReplica;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;

/** Probes a bundle's replicas. The resource inside a replica is probed only in that replica. */
final class BundleProbes {

  private final ActionsBuilder actions;
  private final Probes probes;

  BundleProbes(ActionsBuilder actions, Probes probes) {
    this.actions = actions;
    this.probes = probes;
  }

  void add(Resource bundle, Node node) {
    bundle.replicas().forEach(replica -> add(bundle, replica, node));
  }

  private void add(Resource bundle, BundleReplica replica, Node node) {
    Resource address = replica.address();
    if (address != null) {
      probes.addPrimitive(address, node);
    }
    Resource instance = replica.instance();
    Resource connection = replica.connection();
    if (instance != null && connection == node.connection() && connection != null) {
      probes.addPrimitive(instance, node);
    }
    if (probes.addPrimitive(replica.container(), node) && bundle.replicasPerHost() == 1) {
      oneAtMost(bundle, replica);
    }
    if (connection != null && probes.addPrimitive(connection, node)) {
      Action probe = actions.table.first(connection, Task.MONITOR, 0, node);
      if (probe != null) {
        // The probe must connect to the container's node, which is certain only after the start.
        actions.order(
            Ordering.End.of(replica.container(), Task.START),
            Ordering.End.of(probe),
            NESTED_REMOTE_PROBE);
      }
    }
  }

  /** No replica starts on a node before the probes show whether another replica runs there. */
  private void oneAtMost(Resource bundle, BundleReplica replica) {
    for (BundleReplica other : bundle.replicas()) {
      if (other.container() != replica.container()) {
        actions.order(
            replica.container(),
            Task.MONITOR,
            other.container(),
            Task.START,
            Ordering.bits(ORDERED, IF_ON_SAME_NODE));
      }
    }
  }
}
