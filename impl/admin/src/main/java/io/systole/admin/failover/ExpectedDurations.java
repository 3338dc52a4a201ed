package io.systole.admin.failover;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.progress.RunningOperation;
import io.systole.cib.NodeState;
import io.systole.cib.history.OperationDurationSection;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.values.Values;
import io.systole.node.ExpectedFenceDevices;
import io.systole.protocol.status.NodeActionLimits;
import io.systole.scheduler.simulate.InjectedOperation;
import io.systole.scheduler.simulate.SimulationUntilStable;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Supplies the durations for a simulation in which every action succeeds. An action takes as long
 * as it last took on the same node. Without such a measurement, the time from another node or from
 * the operation history is used.
 */
public final class ExpectedDurations implements SimulationUntilStable.Conditions {
  private static final long OPERATION_MILLIS = 1_000;
  private static final long FENCING_MILLIS = 10_000;

  private final ClusterState cluster;
  private final Supplier<FenceDeviceFinder> equipment;
  private final ImmutableMap<String, OperationDurationSection> byNode;
  private final Map<OperationDurationSection.CallKind, Long> anywhere = new HashMap<>();
  private final Map<String, Integer> places = new HashMap<>();

  private final Map<List<String>, Long> elapsedMillis = new HashMap<>();

  public ExpectedDurations(ClusterState cluster) {
    this(cluster, List.of());
  }

  /**
   * @param running the operations that have begun; only their remaining time is simulated
   */
  public ExpectedDurations(ClusterState cluster, List<RunningOperation> running) {
    this.cluster = cluster;
    equipment = Suppliers.memoize(() -> new FenceDeviceFinder(cluster));
    byNode = OperationDurationSection.all(cluster.cib());
    byNode.values().forEach(one -> one.millis().forEach(this::longest));
    Map<OperationDurationSection.CallKind, Long> recorded = ImmutableMap.copyOf(anywhere);
    NodeState.all(cluster.cib()).forEach(state -> readHistory(state.element()));
    anywhere.putAll(recorded);
    for (RunningOperation one : running) {
      elapsedMillis.put(
          List.of(ActivePrimitives.configuredId(one.resource()), one.operation(), one.node()),
          one.elapsedSeconds() * 1000);
    }
  }

  public FenceDeviceFinder equipment() {
    return equipment.get();
  }

  @Override
  public ImmutableList<InjectedOperation> failures() {
    return ImmutableList.of();
  }

  @Override
  public boolean canFence(ClusterState now, String target) {
    return equipment().canFence(now, target, ImmutableSet.of());
  }

  @Override
  public int places(String node) {
    return places.getOrDefault(node, NodeActionLimits.OF_REMOTE_NODE);
  }

  @Override
  public SimulationUntilStable.Took took(Element action) {
    String node = action.attribute("on_node", "");
    if (!action.is("rsc_op")) {
      return fencing(action, node);
    }
    OperationDurationSection.CallKind task = OperationDurationSection.CallKind.of(action);
    Optional<Long> measured = measured(task, action.attribute("router_node", node));
    long done = elapsedMillis.getOrDefault(List.of(task.resource(), task.action(), node), 0L);
    return new SimulationUntilStable.Took(
        Math.max(0, measured.orElse(OPERATION_MILLIS) - done), measured.isPresent());
  }

  /** Whether an operation has run much longer than expected. Its end cannot be predicted then. */
  public boolean isOverdue(RunningOperation running) {
    OperationDurationSection.CallKind task =
        new OperationDurationSection.CallKind(
            ActivePrimitives.configuredId(running.resource()),
            running.notification().orElse(running.operation()));
    return Estimate.isOverdue(
        running.elapsedSeconds() * 1000, measured(task, running.node()).orElse(OPERATION_MILLIS));
  }

  private Optional<Long> measured(OperationDurationSection.CallKind task, String node) {
    return Optional.ofNullable(byNode.get(node))
        .map(own -> own.millis().get(task))
        .or(() -> Optional.ofNullable(anywhere.get(task)));
  }

  private SimulationUntilStable.Took fencing(Element action, String target) {
    Optional<ExpectedFenceDevices> means = equipment().means(cluster, target, ImmutableSet.of());
    Optional<Duration> watchdog = equipment().watchdogWait(cluster, target);
    if (means.isEmpty() && watchdog.isPresent()) {
      return new SimulationUntilStable.Took(watchdog.get().toMillis(), true);
    }
    Element meta = action.child("attributes").orElse(action);
    Duration delay =
        means
            .map(ExpectedFenceDevices::meanDelay)
            .orElse(Duration.ZERO)
            .plusSeconds(Values.integer(meta.attribute("CRM_meta_priority_fencing_delay"), 0));
    return new SimulationUntilStable.Took(
        delay.toMillis()
            + anywhere.getOrDefault(OperationDurationSection.CallKind.FENCING, FENCING_MILLIS),
        anywhere.containsKey(OperationDurationSection.CallKind.FENCING));
  }

  private void readHistory(Element state) {
    Element history = state.at("lrm", "lrm_resources").orElse(Element.of("lrm_resources"));
    int limit = cluster.options().values().integer(ClusterOption.NODE_ACTION_LIMIT);
    places.put(
        state.attribute("uname", ""),
        (new NodeState(state).isRemote()
                ? NodeActionLimits.ofRemoteNode(limit)
                : NodeActionLimits.ofMember(NodeActionLimits.reportedIn(history), limit))
            .count());
    for (Element resource : history.children()) {
      for (Element entry : resource.children()) {
        long millis = Values.leadingNumber(entry.attribute("exec-time", "")).orElse(0);
        if (millis > 0 && millis <= Integer.MAX_VALUE && !entry.id().endsWith("_last_failure_0")) {
          String id = ActivePrimitives.configuredId(resource.id());
          longest(
              new OperationDurationSection.CallKind(id, entry.attribute("operation", "")), millis);
        }
      }
    }
  }

  private void longest(OperationDurationSection.CallKind task, long millis) {
    anywhere.merge(task, millis, Math::max);
  }
}
