package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Longs;
import io.systole.cib.graph.ActionKind;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.GraphException;
import io.systole.cib.graph.GraphReader;
import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.DutySection;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.protocol.nodes.FencingTask;
import io.systole.protocol.operations.OrderRequest;
import io.systole.protocol.planning.PlannedAction;
import io.systole.protocol.planning.PlannerEffect;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.transition.TransitionState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the scheduler's answer and the actions of the running plan. */
public record PlanReader(StatusView view) {

  /** The attributes from which the scheduler reads by which devices a node was unfenced. */
  private static final ImmutableMap<String, String> DIGESTS =
      ImmutableMap.of(
          "#digests-all", "CRM_meta_digests_all", "#digests-secure", "CRM_meta_digests_secure");

  /** The answer to {@link PlannerEffect.ReadPlan}. */
  public PlannerEvent read(PlannerEffect.ReadPlan plan) {
    try {
      return new PlannerEvent.PlanRead(
          GraphReader.read(plan.graph()), recheckAfter(plan), plan.nowSeconds());
    } catch (GraphException e) {
      // The planner asks again after a pause.
      return new PlannerEvent.PlanFailed(plan.number());
    }
  }

  /**
   * Returns the delay until the next plan if nothing happens: until the graph's recheck time, and
   * at most the cluster's recheck interval. Both times of the scheduler come from one clock, so a
   * wrong clock does not matter.
   */
  private Optional<Duration> recheckAfter(PlannerEffect.ReadPlan plan) throws GraphException {
    Duration interval = view.state().options().duration(ClusterOption.CLUSTER_RECHECK_INTERVAL);
    Stream<Duration> planned =
        GraphReader.recheckBy(plan.graph()).stream()
            .mapToObj(by -> Duration.ofSeconds(Math.max(1, by - plan.nowSeconds())));
    return Stream.concat(Stream.of(interval).filter(Duration::isPositive), planned)
        .min(Comparator.naturalOrder());
  }

  /** The action of the running plan that waits for an order: its own, or one of an earlier plan. */
  public Optional<GraphAction> awaiting(TransitionKey key) {
    Scope scope = view.scope();
    boolean own =
        key.coordinator().equals(scope.settings().uuid())
            && key.transition() == scope.transition().number();
    Optional<Integer> action =
        Optional.ofNullable(
            own ? Integer.valueOf(key.action()) : scope.planner().links().awaited().get(key));
    return scope
        .transition()
        .run()
        .flatMap(run -> action.filter(run::isStarted).flatMap(run.graph()::action));
  }

  /** The action of a fencing, if the running plan is the last that had it. */
  public Optional<PlannedAction> actionOf(FencingTask task) {
    TransitionState transition = view.scope().transition();
    return transition
        .run()
        .filter(_ -> transition.number() == task.transition())
        .flatMap(run -> run.graph().action(task.id()))
        .map(PlanReader::planned);
  }

  public static PlannedAction planned(GraphAction action) {
    return new PlannedAction(action.id(), action.key(), action.element().has(LedgerMarks.REPLANS));
  }

  /** An action that has all its inputs. */
  public PlanTask task(GraphAction action) {
    if (action.kind() == ActionKind.PSEUDO) {
      return action
          .node()
          .filter(_ -> action.fences())
          .<PlanTask>map(PlanTask.ForgetGuest::new)
          .orElseGet(() -> point(action));
    }
    PlanTask unrunnable = new PlanTask.ForPlanner(new PlannerEvent.ActionUnrunnable(action.id()));
    if (action.performer().isEmpty()) {
      return unrunnable;
    }
    if (action.kind() == ActionKind.RESOURCE) {
      return new PlanTask.ForPlanner(operation(action));
    }
    if (action.operation().equals(LedgerMarks.AWAIT)) {
      return new PlanTask.ForPlanner(await(action));
    }
    // The cluster's own actions are about the node, whoever could reach it.
    NodeName node = action.node().or(action::performer).orElseThrow();
    String resource = action.element().child("primitive").map(Element::id).orElse("");
    return switch (action.operation()) {
      case "stonith" ->
          new PlanTask.Fence(node, fencing(action), RemoteFencing.isEmpty(view, node));
      case "do_shutdown" -> new PlanTask.Shutdown(node);
      case "clear_failcount" -> new PlanTask.ClearFailures(node, resource);
      case "lrm_delete" -> new PlanTask.ForgetResource(node, resource);
      default -> unrunnable;
    };
  }

  private PlanTask point(GraphAction action) {
    if (action.operation().equals(LedgerMarks.OWE)) {
      return new PlanTask.StoreDuties(DutySection.among(action.element()));
    }
    return action.operation().equals(LedgerMarks.DISCHARGE)
        ? new PlanTask.EndDuties(DutySection.among(action.element()))
        : new PlanTask.Release(released(action));
  }

  private PlannerEvent operation(GraphAction action) {
    OrderRequest request =
        new OrderRequest(
            Intents.of(key(action.id(), action.targetRc()), action),
            action.element().has(LedgerMarks.URGENT),
            Values.integer(action.element().attribute(LedgerMarks.PRIORITY, ""), 0));
    return new PlannerEvent.OperationDue(
        action.id(),
        request,
        view.scope().nodes().mayTakeOrders(action.performer().orElseThrow()),
        RemoteFencing.before(view, action));
  }

  private PlannerEvent await(GraphAction action) {
    return new PlannerEvent.AwaitDue(
        planned(action),
        action
            .element()
            .attribute(LedgerMarks.INTENT)
            .flatMap(TransitionKey::parse)
            .filter(key -> view.scope().ledger().underWay(key).isPresent()));
  }

  private FencingTask fencing(GraphAction action) {
    TransitionState transition = view.scope().transition();
    ImmutableSortedMap.Builder<String, String> digests = ImmutableSortedMap.naturalOrder();
    DIGESTS.forEach((name, meta) ->
        action
            .attribute(meta)
            .filter(value -> !value.isEmpty())
            .ifPresent(value -> digests.put(name, value)));
    // The scheduler delays the fencing of a node that runs something important.
    long delay =
        action
            .attribute("CRM_meta_priority_fencing_delay")
            .flatMap(seconds -> Optional.ofNullable(Longs.tryParse(seconds)))
            .orElse(0L);
    return new FencingTask(
        transition.number(),
        action.id(),
        action
            .attribute("CRM_meta_stonith_action")
            .orElseGet(() -> view.state().options().choice(ClusterOption.FENCING_ACTION)),
        transition.run().orElseThrow().graph().fencingTimeout(),
        Duration.ofSeconds(Math.max(0, delay)),
        digests.buildOrThrow());
  }

  private ImmutableList<TransitionKey> released(GraphAction action) {
    if (!action.operation().equals(LedgerMarks.RELEASE)) {
      return ImmutableList.of();
    }
    return action.element().children(LedgerMarks.ENTRY).stream()
        .map(entry ->
            entry
                .attribute(LedgerMarks.INTENT)
                .flatMap(TransitionKey::parse)
                .orElseGet(() ->
                    key(Values.integer(entry.attribute(LedgerMarks.ACTION, ""), -1), OcfResult.OK)))
        .collect(ImmutableList.toImmutableList());
  }

  private TransitionKey key(int action, int targetRc) {
    Scope scope = view.scope();
    long epoch = scope.nodes().dcRound().orElseThrow().epoch().number();
    return new TransitionKey(
        action,
        scope.transition().number(),
        targetRc,
        TransitionKey.uuid(scope.settings().uuid(), epoch));
  }
}
