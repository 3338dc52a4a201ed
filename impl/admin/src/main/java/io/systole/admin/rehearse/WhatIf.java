package io.systole.admin.rehearse;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.failover.EngineQuorumAndTimeouts;
import io.systole.admin.status.ServiceStates;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;

/**
 * The simulated result of several failures and edits at once. The cluster is not changed.
 *
 * @param before the cluster at rest, without the failures and edits
 * @param plan the first reaction of the cluster
 * @param down the services that worked before and do not afterwards
 * @param outageMillis the estimated outage of each other service that is interrupted
 * @param causes the obstacles to a full recovery, such as a lack of quorum
 */
public record WhatIf(
    ServiceStates before,
    ServiceStates after,
    Plan plan,
    ImmutableList<String> down,
    ImmutableSortedMap<String, Long> outageMillis,
    ImmutableList<String> causes) {

  /**
   * The failures and edits to simulate.
   *
   * @param lost nodes that lose their power
   * @param crashed primitives that fail once
   * @param broken primitives that fail and cannot restart on the same node, or broken fence devices
   * @param edits changes of the configuration, made before the failures
   */
  public record Scenario(
      List<String> lost, List<String> crashed, List<String> broken, List<Action<?>> edits) {}

  public static WhatIf of(Session session, Element cib, Scenario scenario) throws AdminException {
    SettledCluster settled = new SettledCluster(cib, SavedCib.now(cib));
    ClusterState before = settled.cluster();
    List<Failure> failures = new ArrayList<>();
    for (String node : scenario.lost()) {
      failures.add(new Failure(Failure.Kind.NODE_LOST, ActivePrimitives.node(before, node).name()));
    }
    for (String id : scenario.crashed()) {
      failures.add(
          new Failure(
              Failure.Kind.CRASHES, ActivePrimitives.instances(before, id).getFirst().configId()));
    }
    for (String id : scenario.broken()) {
      boolean device = ActivePrimitives.instances(before, id).getFirst().isFenceDevice();
      failures.add(
          new Failure(device ? Failure.Kind.DEVICE_BROKEN : Failure.Kind.BROKEN_THERE, id));
    }
    SettledCluster stage = settled;
    for (Action<?> edit : scenario.edits()) {
      stage = stage.with(Changes.onCopy(session, stage.cluster().cib(), edit));
    }
    FailureSimulation trial =
        new FailureSimulation(stage, stage.cluster(), EngineQuorumAndTimeouts.USUAL);
    FailureSimulation.Result result = trial.inject(failures);
    return new WhatIf(
        ServiceStates.atRest(before),
        ServiceStates.atRest(trial.cluster()),
        LivePlan.ofHistories(trial.struck()),
        result.stopped().asList(),
        result.outages(),
        result.causes());
  }
}
