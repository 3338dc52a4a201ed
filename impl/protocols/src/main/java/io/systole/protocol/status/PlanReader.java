package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Longs;
import io.systole.cib.graph.ActionKind;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.GraphException;
import io.systole.cib.graph.GraphReader;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.DutySection;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.protocol.nodes.PlannedFencingInProgress;
import io.systole.protocol.operations.OrderRequest;
import io.systole.protocol.planning.PlannedAction;
import io.systole.protocol.planning.PlannerEffect;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the scheduler's answer, and the actions of a plan.
 *
 * @param graph the running plan, or empty if the plan has ended. Reading a fencing needs the graph
 * @param transition the number of the plan
 * @param coordinator the text that identifies the DC and its epoch in the keys of orders
 */
public record PlanReader(
    StatusState status, Optional<TransitionGraph> graph, long transition, String coordinator) {

  /** The node attributes that record for the scheduler which devices have unfenced a node. */
  private static final ImmutableMap<String, String> DIGESTS =
      ImmutableMap.of(
          "#digests-all", "CRM_meta_digests_all", "#digests-secure", "CRM_meta_digests_secure");

  /** Parses the graph, and returns the answer to {@link PlannerEffect.ReadPlan}. */
  public static PlannerEvent read(PlannerEffect.ReadPlan plan, OptionValues options) {
    try {
      return new PlannerEvent.PlanRead(
          GraphReader.read(plan.graph()), recheckAfter(plan, options), plan.nowSeconds());
    } catch (GraphException e) {
      // After a pause, the planner will ask the scheduler for a new graph.
      return new PlannerEvent.PlanFailed(plan.number());
    }
  }

  /**
   * How long to wait before planning again if nothing happens: until the graph's recheck time, but
   * at most the cluster's recheck interval. A wrong clock does no harm, because the delay is the
   * difference of two times from the same clock.
   */
  private static Optional<Duration> recheckAfter(PlannerEffect.ReadPlan plan, OptionValues options)
      throws GraphException {
    Duration interval = options.duration(ClusterOption.CLUSTER_RECHECK_INTERVAL);
    Stream<Duration> planned =
        GraphReader.recheckBy(plan.graph()).stream()
            .mapToObj(by -> Duration.ofSeconds(Math.max(1, by - plan.nowSeconds())));
    return Stream.concat(Stream.of(interval).filter(Duration::isPositive), planned)
        .min(Comparator.naturalOrder());
  }

  public static PlannedAction planned(GraphAction action) {
    return new PlannedAction(
        action.id(), action.key(), action.element().has(LedgerXmlNames.REPLANS));
  }

  /** Converts an action that is ready to begin into the form in which it is carried out. */
  public ExecutablePlanAction task(GraphAction action) {
    if (action.kind() == ActionKind.PSEUDO) {
      return action
          .node()
          .filter(_ -> action.fences())
          .<ExecutablePlanAction>map(ExecutablePlanAction.ForgetGuest::new)
          .orElseGet(() -> point(action));
    }

    if (action.performer().isEmpty()) {
      return new ExecutablePlanAction.Unrunnable();
    }
    if (action.kind() == ActionKind.RESOURCE) {
      return operation(action);
    }
    if (action.operation().equals(LedgerXmlNames.AWAIT)) {
      return new ExecutablePlanAction.Await(
          action.element().attribute(LedgerXmlNames.INTENT).flatMap(TransitionKey::parse));
    }
    NodeName node = action.node().or(action::performer).orElseThrow();
    String resource = action.element().child("primitive").map(Element::id).orElse("");
    Task task = action.task();
    if (task == Task.FENCE) {
      return new ExecutablePlanAction.Fence(node, fencing(action));
    }
    if (task == Task.SHUTDOWN) {
      return new ExecutablePlanAction.Shutdown(node);
    }
    if (task == Task.CLEAR_FAIL_COUNT) {
      return new ExecutablePlanAction.ClearFailures(node, resource);
    }
    return task == Task.DELETE_HISTORY
        ? new ExecutablePlanAction.ForgetResource(node, resource)
        : new ExecutablePlanAction.Unrunnable();
  }

  private ExecutablePlanAction point(GraphAction action) {
    if (action.operation().equals(LedgerXmlNames.OWE)) {
      return new ExecutablePlanAction.StoreDuties(DutySection.among(action.element()));
    }
    return action.operation().equals(LedgerXmlNames.DISCHARGE)
        ? new ExecutablePlanAction.EndDuties(DutySection.among(action.element()))
        : new ExecutablePlanAction.Release(released(action));
  }

  private ExecutablePlanAction operation(GraphAction action) {
    OrderRequest request =
        new OrderRequest(
            LedgerEntries.of(key(action.id(), action.targetRc()), action),
            action.element().has(LedgerXmlNames.URGENT),
            Values.integer(action.element().attribute(LedgerXmlNames.PRIORITY, ""), 0));
    return new ExecutablePlanAction.Operate(
        request, RemoteFencing.unfencedPeer(status.cib(), action));
  }

  private PlannedFencingInProgress fencing(GraphAction action) {

    ImmutableSortedMap.Builder<String, String> digests = ImmutableSortedMap.naturalOrder();
    DIGESTS.forEach((name, meta) ->
        action
            .attribute(meta)
            .filter(value -> !value.isEmpty())
            .ifPresent(value -> digests.put(name, value)));
    // The scheduler delays the fencing of a node that runs resources of high priority.
    long delay =
        action
            .attribute("CRM_meta_priority_fencing_delay")
            .flatMap(seconds -> Optional.ofNullable(Longs.tryParse(seconds)))
            .orElse(0L);
    return new PlannedFencingInProgress(
        transition,
        action.id(),
        action
            .attribute("CRM_meta_stonith_action")
            .orElseGet(() -> status.options().choice(ClusterOption.FENCING_ACTION)),
        graph.orElseThrow().fencingTimeout(),
        Duration.ofSeconds(Math.max(0, delay)),
        digests.buildOrThrow());
  }

  private ImmutableList<TransitionKey> released(GraphAction action) {
    if (!action.operation().equals(LedgerXmlNames.RELEASE)) {
      return ImmutableList.of();
    }
    return action.element().children(LedgerXmlNames.ENTRY).stream()
        .map(entry ->
            entry
                .attribute(LedgerXmlNames.INTENT)
                .flatMap(TransitionKey::parse)
                .orElseGet(() ->
                    key(
                        Values.integer(entry.attribute(LedgerXmlNames.ACTION, ""), -1),
                        OcfResult.OK)))
        .collect(ImmutableList.toImmutableList());
  }

  private TransitionKey key(int action, int targetRc) {
    return new TransitionKey(action, transition, targetRc, coordinator);
  }
}
