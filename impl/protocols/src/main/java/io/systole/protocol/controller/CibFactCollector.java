package io.systole.protocol.controller;

import static com.google.common.collect.ImmutableList.toImmutableList;

import io.systole.cib.Cib;
import io.systole.cib.graph.ActionKind;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Task;
import io.systole.kernel.View;
import io.systole.protocol.join.MemberPhase;
import io.systole.protocol.nodes.DcRound;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.nodes.PlannedFencingInProgress;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.operations.Order;
import io.systole.protocol.operations.OrderAdmissionLimits;
import io.systole.protocol.operations.OrdersEvent;
import io.systole.protocol.planning.PlannedAction;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.planning.ResultFacts;
import io.systole.protocol.status.ClaimReader;
import io.systole.protocol.status.ExecutablePlanAction;
import io.systole.protocol.status.NodeIds;
import io.systole.protocol.status.PlanReader;
import io.systole.protocol.status.RemoteFencing;
import io.systole.protocol.status.ResourceHolderReader;
import io.systole.protocol.status.ResultInCib;
import io.systole.protocol.status.ResultReader;
import io.systole.protocol.status.SchedulerInput;
import io.systole.protocol.status.StatusEvent;
import io.systole.protocol.status.StatusState;
import io.systole.protocol.transition.ActionStatus;
import io.systole.protocol.transition.TransitionRun;
import io.systole.protocol.transition.TransitionState;
import io.systole.protocol.watchdog.WatchdogPolicy;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the events that need data from both the CIB and other machines. This class passes only
 * plain values to {@code protocol.status}, which must not see the state of another machine.
 */
public final class CibFactCollector {
  private final MachineFactCollector facts;
  private final ControllerState state;
  private final StatusState status;

  CibFactCollector(MachineFactCollector facts) {
    this.facts = facts;
    this.state = facts.state();
    this.status = state.status();
  }

  public static CibFactCollector of(ControllerConstants constants, ControllerState state) {
    return new CibFactCollector(new MachineFactCollector(Machines.of(constants), state));
  }

  public NodeIds ids() {
    return new NodeIds(facts.self(), facts.listed().nodes(), facts.members());
  }

  public boolean isRemote(NodeName node) {
    return ids().isRemote(status.cib(), node);
  }

  // Events and facts for the Status machine.

  public StatusEvent cibChanged(Cib cib, long nowSeconds) {
    return new StatusEvent.CibChanged(
        cib,
        nowSeconds,
        ids(),
        state.join().phase() == MemberPhase.CONFIRMED,
        !state.proposals().waiting().isEmpty(),
        state.dc().map(DcRound::members),
        state.dc().filter(_ -> state.planner().isSettled()).map(this::expected));
  }

  private StatusEvent.Expected expected(DcRound round) {
    LedgerState ledger = state.ledger();
    return new StatusEvent.Expected(
        round.fenced(),
        ledger.underWay().stream()
            .map(LedgerEntry::call)
            .filter(call -> call.is(Task.STOP))
            .map(LedgerEntry.Call::resource)
            .collect(toImmutableList()),
        ledger.writes().last().stream()
            .filter(one -> one.call().is(Task.NOTIFY) && ledger.underWay(one.key()).isPresent())
            .collect(toImmutableList()));
  }

  public StatusEvent changesHeld(Optional<Cib> cib) {
    return new StatusEvent.ChangesHeld(
        cib,
        devicesDue(),
        state
            .dc()
            .map(_ ->
                SortedCollections.only(
                    facts.listed().nodes().keySet(), node -> !facts.reachable().contains(node))));
  }

  public StatusEvent attributeChanged(NodeName node, String name, Optional<String> value) {
    return new StatusEvent.AttributeChanged(
        node,
        name,
        value,
        facts.round().isPresent(),
        state.dc().isPresent(),
        facts.listed().watchdogResetTime());
  }

  public StatusEvent roundCompleted(NodesEffect.RecordStandings record) {
    return new StatusEvent.RoundCompleted(
        record.standings(),
        ids(),
        facts.dcRound().members(),
        facts.view().orElseThrow().quorate(),
        state.leadership().obstacle());
  }

  /** The event that updates the fencer's devices. Empty without a fencer or without an epoch. */
  public Optional<StatusEvent.DevicesDue> devicesDue() {
    return Optional.of(facts.seen())
        .filter(epoch -> facts.has(LocalDaemon.FENCER) && epoch.number() != 0)
        .map(epoch ->
            new StatusEvent.DevicesDue(epoch, facts.view().filter(View::quorate).isPresent()));
  }

  public Optional<StatusEvent> attributesDue() {
    return upToDate().map(round -> new StatusEvent.AttributesDue(round.members(), ids()));
  }

  /** The DC's round; empty unless this node is the DC and the CIB contains all the DC's edits. */
  private Optional<DcRound> upToDate() {
    return state
        .dc()
        .filter(_ -> state.planner().isSettled() && state.proposals().isSettledIn(status.cib()));
  }

  // Events and facts for the machines Nodes, Participation and Leadership.

  public Optional<NodesEvent> faultsObserved() {
    return upToDate().flatMap(_ -> facts.view()).map(facts.nodes()::faults);
  }

  /** Whether the node is a remote node that certainly holds no resource. */
  public boolean holdsNothing(NodeName node) {
    return RemoteFencing.showsNothing(status.cib(), node, facts.dcRound().members())
        && !state.ledger().mayHold(node);
  }

  public ParticipationEvent.HistoryArrived ownHistory(Element history) {
    return new ParticipationEvent.HistoryArrived(
        history,
        facts.orders().holdsAnything(history),
        WatchdogPolicy.of(facts.options()).conflict(facts.machines().constants().watchdogTimeout()),
        facts.view().isPresent());
  }

  /** Whether the DC has allowed the node to leave. */
  public boolean isLetGo(NodeName node) {
    return state.proposals().holdsShutdownOf(node) || facts.nodes().isExpectedDown(node);
  }

  // Events and facts for the Planner machine.

  public PlannerEvent resultRead(ResultInCib result) {
    return new PlannerEvent.ResultRead(new ResultReader(status).read(result), resultFacts());
  }

  /**
   * Builds the event that reports the CIB's failed operations to the planner. Returns empty until
   * the node attributes have arrived, because they show which failures are already counted.
   */
  public Optional<PlannerEvent> failuresFound() {
    return state
        .dc()
        .filter(_ -> status.attributes().isPresent())
        .map(round ->
            new PlannerEvent.FailuresFound(
                new ResultReader(status).failures(round.members()), resultFacts()));
  }

  public Optional<PlannerEvent> deviceRetryDue(String device) {
    return state
        .dc()
        .map(round ->
            new ResultReader(status).deviceRetryDue(device, round.members(), resultFacts()));
  }

  private ResultFacts resultFacts() {
    return new ResultReader(status)
        .facts(facts.self(), state.transition().run().map(TransitionRun::graph));
  }

  public Element schedulerInput() {
    LedgerState ledger = state.ledger();
    boolean quorate = facts.dcRound().quorate();
    return new SchedulerInput(
            ledger.entries().values(),
            ledger.holdings().claims().stream().toList(),
            quorate,
            !quorate && state.leadership().quorateOnce())
        .writtenTo(status.cib(), ids());
  }

  public ExecutablePlanAction task(GraphAction action) {
    TransitionState transition = state.transition();
    String coordinator =
        TransitionKey.uuid(facts.machines().constants().uuid(), facts.dcRound().epoch().number());
    return new PlanReader(
            status, transition.run().map(TransitionRun::graph), transition.number(), coordinator)
        .task(action);
  }

  public PlannerEvent operationDue(GraphAction action, ExecutablePlanAction.Operate task) {
    return new PlannerEvent.OperationDue(
        action.id(),
        task.request(),
        state.nodes().mayTakeOrders(task.request().intent().call().performer()),
        task.connects().map(this::fencingOf).orElse(PlannerEvent.OperationDue.Fencing.NONE));
  }

  private PlannerEvent.OperationDue.Fencing fencingOf(NodeName node) {
    TransitionRun run = state.transition().run().orElseThrow();
    Optional<GraphAction> planned =
        run.graph().actions().values().stream()
            .filter(one ->
                one.kind() != ActionKind.PSEUDO
                    && one.fences()
                    && one.node().equals(Optional.of(node)))
            .findFirst();
    if (planned.filter(one -> run.status().get(one.id()) == ActionStatus.CONFIRMED).isPresent()) {
      return PlannerEvent.OperationDue.Fencing.UNRECORDED;
    }
    return planned.isPresent() || facts.dcRound().isFencing(node)
        ? PlannerEvent.OperationDue.Fencing.UNDER_WAY
        : PlannerEvent.OperationDue.Fencing.NONE;
  }

  public PlannerEvent awaitDue(GraphAction action, ExecutablePlanAction.Await task) {
    return new PlannerEvent.AwaitDue(
        PlanReader.planned(action),
        task.key().filter(key -> state.ledger().underWay(key).isPresent()));
  }

  /** Finds the running plan's action that waits for an order's result, by the order's key. */
  public Optional<GraphAction> awaiting(TransitionKey key) {
    boolean own =
        key.coordinator().equals(facts.machines().constants().uuid())
            && key.transition() == state.transition().number();
    Optional<Integer> action =
        own
            ? Optional.of(key.action())
            : Optional.ofNullable(state.planner().links().awaited().get(key));
    return state
        .transition()
        .run()
        .flatMap(run -> action.filter(run::isStarted).flatMap(run.graph()::action));
  }

  /** Finds the action that requested this fencing; empty unless its plan is still running. */
  public Optional<PlannedAction> actionOf(PlannedFencingInProgress task) {
    return state
        .transition()
        .run()
        .filter(_ -> state.transition().number() == task.transition())
        .flatMap(run -> run.graph().action(task.id()))
        .map(PlanReader::planned);
  }

  // Events and facts for the machines Ledger and Orders.

  public ClaimReader claims() {
    DcRound round = facts.dcRound();
    NodeTracker tracker = state.nodes().tracker();
    return new ClaimReader(
        status.cib(),
        status.cibAtSeconds(),
        ids(),
        new ClaimReader.Peers(
            round.quorate(),
            round.members(),
            SortedCollections.only(round.fencing().keySet(), round::isFencing),
            tracker.fencedNodes(),
            tracker.awaited()));
  }

  public ResourceHolderReader sightings() {
    return new ResourceHolderReader(status.cib(), status.cibAtSeconds());
  }

  /**
   * Returns the limits under which the ledger admits orders. Nothing may be started, promoted or
   * migrated while a node is online in the CIB but lacks its controller. The scheduler trusts that
   * node's history, although the history may be incomplete.
   */
  public OrderAdmissionLimits limits() {
    return status
        .capacity()
        .limits()
        .withMembers(facts.dcRound().working())
        .withUnheard(facts.nodes().showsAnyController(state.nodes().tracker().awaited()));
  }

  public LedgerEvent fencingOrdered(NodeName node) {
    boolean down =
        state.nodes().tracker().isFenced(node)
            || facts.nodes().isExpectedDown(node)
            || RemoteFencing.isFenced(status.cib(), node);
    return new LedgerEvent.FencingOrdered(node, down && !facts.dcRound().isFencing(node));
  }

  /**
   * Builds the event that sends an order, once the ledger has recorded it. The order always belongs
   * to the running plan, because the unsent orders of earlier plans were withdrawn.
   */
  public OrdersEvent.OrderRecorded orderRecorded(LedgerEntry intent) {
    DcRound round = facts.dcRound();
    // All other members must confirm that they know of a migration before it begins. Older releases
    // can't, so skip this if a member runs one. Only newer releases appear in reported().
    boolean witnessed =
        intent.call().is(Task.MIGRATE_TO)
            && status.capacity().reported().keySet().containsAll(round.members());
    return new OrdersEvent.OrderRecorded(
        facts.orders().order(round.epoch(), intent, awaiting(intent.key()).orElseThrow()),
        witnessed ? witnesses().findFirst() : Optional.empty());
  }

  /** The next member, by name, that must confirm a migration order before the DC sends it. */
  public Optional<NodeName> witnessAfter(NodeName last) {
    return witnesses().filter(node -> node.compareTo(last) > 0).findFirst();
  }

  private Stream<NodeName> witnesses() {
    return state.dc().stream()
        .flatMap(round -> round.working().stream())
        .filter(node -> !node.equals(facts.self()));
  }

  public OrdersEvent historyArrived(Element history, Collection<Order> outstanding) {
    return new OrdersEvent.HistoryArrived(
        history,
        facts.orders().keysIn(history, outstanding),
        facts.seen(),
        facts.has(LocalDaemon.EXECUTOR),
        state.proposals().holdsHistoryOf(facts.seen()));
  }
}
