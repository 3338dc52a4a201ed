package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.leadership.LeadershipEvent;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.PlannedFencingInProgress;
import io.systole.protocol.operations.InheritedOperation;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.OrderRequest;
import io.systole.protocol.operations.OrdersEvent;
import io.systole.protocol.planning.NodeAttribute;
import io.systole.protocol.planning.PlannerEffect;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.status.ExecutablePlanAction;
import io.systole.protocol.status.LedgerTakeover;
import io.systole.protocol.status.PlanReader;
import io.systole.protocol.status.StatusEvent;
import io.systole.protocol.transition.TransitionEffect;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionOutcome;
import java.time.Duration;
import java.util.Optional;

/** Routes the effects of the planner and of the running transition. */
final class PlanRoutes {

  private PlanRoutes() {}

  static void ofPlanner(Router to, PlannerEffect effect) {
    switch (effect) {
      case PlannerEffect.CountFailures _ ->
          to.planner.sendIfAny(facts -> facts.cib().failuresFound());
      case PlannerEffect.OpenLedger _ -> openLedger(to);
      case PlannerEffect.SetAttribute(NodeAttribute attribute, String value) ->
          to.emit(
              new ControllerEffect.UpdateAttribute(
                  attribute.node(), attribute.name(), Optional.of(value)));
      case PlannerEffect.UpdateAttribute(NodeName node, String name, Optional<String> value) ->
          to.emit(new ControllerEffect.UpdateAttribute(node, name, value));
      case PlannerEffect.StartDeviceRetry(String device, int failures) ->
          to.start(
              new Timer(Timer.Kind.DEVICE_RETRY, device),
              TimerDurations.afterDeviceStart(failures, to.facts().options()));
      case PlannerEffect.AskScheduler(long number) -> ask(to, number);
      case PlannerEffect.ReadPlan plan ->
          to.planner.sendWith(facts -> PlanReader.read(plan, facts.options()));
      case PlannerEffect.StartPlan(TransitionGraph graph, long nowSeconds) -> {
        to.status.sendWith(
            facts -> new StatusEvent.PlanStarted(graph, nowSeconds, facts.dcRound().members()));
        to.then(facts -> facts.cib().sightings().reported().forEach(to.ledger::send));
        to.ledger.sendWith(facts ->
            new LedgerEvent.SurroundingsRead(
                facts.cib().claims().surroundings(allowed(facts), nowSeconds)));
        // Leave the limits on concurrent actions to the ledger, which also counts the operations of
        // earlier plans.
        to.transition.send(new TransitionEvent.TransitionStarted(graph.withoutLimits()));
      }
      case PlannerEffect.DropPlan _ -> {
        to.transition.send(new TransitionEvent.TransitionDropped());
        to.ledger.send(new LedgerEvent.PlanDropped());
      }
      case PlannerEffect.Dispatch _ -> AfterEventSteps.dispatch(to);
      case PlannerEffect.RequestOrder(OrderRequest request) ->
          to.ledger.send(new LedgerEvent.OrderRequested(request));
      case PlannerEffect.EndOperation(TransitionKey key, LedgerEntryOutcome ending) ->
          to.ledger.send(new LedgerEvent.OperationEnded(key, ending));
      case PlannerEffect.ConfirmAction(int action) -> confirm(to, action);
      case PlannerEffect.StartTimer start -> to.start(kind(start.timer()));
      case PlannerEffect.StartRecheck(Duration after) ->
          to.start(Timer.of(Timer.Kind.RECHECK), after);
      case PlannerEffect.CancelTimer cancel -> to.cancel(kind(cancel.timer()));
    }
  }

  private static void openLedger(Router to) {
    to.status.sendWith(facts -> new StatusEvent.LedgerWanted(facts.dcRound().members()));
    to.ledger.sendWith(facts -> facts.cib().claims().inheritance(allowed(facts)));
    // A node that was fenced and has rejoined loses its old claims here. This must come first:
    // inherit() below can give the node a new claim, as the target of a migration. That new claim
    // must stay.
    to.then(facts ->
        facts.cib().claims().returned(facts.state().nodes().tracker().fencings()).stream()
            .filter(facts.state().ledger()::hasClaimsOn)
            .map(LedgerEvent.FencingConfirmed::new)
            .forEach(to.ledger::send));
    to.then(facts -> facts.state().ledger().underWay().forEach(one -> inherit(to, facts, one)));
    to.then(
        facts -> facts.state().nodes().tracker().fencedNodes().forEach(node -> fenced(to, node)));
  }

  private static ActiveInstanceLimits allowed(MachineFactCollector facts) {
    return facts.state().ledger().holdings().around().allowed();
  }

  private static void inherit(Router to, MachineFactCollector facts, LedgerEntry intent) {
    InheritedOperation inherited =
        LedgerTakeover.inherited(
            facts.state().status().cib(), facts.cib().ids(), facts.dcRound().members(), intent);
    if (inherited.succeeded().isPresent()) {
      LedgerEntry.Call call = intent.call();
      facts
          .cib()
          .sightings()
          .seen(call.node(), call.resource(), Optional.of(intent.key()))
          .ifPresent(to.ledger::send);
    }
    to.orders.send(new OrdersEvent.EntryInherited(intent.key(), inherited));
  }

  private static void fenced(Router to, NodeName node) {
    to.ledger.send(new LedgerEvent.NodeFenced(node));
    to.ledger.send(new LedgerEvent.FencingConfirmed(node));
  }

  private static void ask(Router to, long number) {
    ControllerState state = to.state();
    LedgerTakeover.absentPerformers(
            state.status(), state.ledger().underWay(), state.dc().orElseThrow().members())
        .forEach(node -> to.ledger.send(new LedgerEvent.NodeFenced(node)));
    to.then(facts ->
        facts
            .cib()
            .sightings()
            .unreported(facts.state().ledger().holdings().claims(), allowed(facts))
            .forEach(to.ledger::send));
    to.then(
        facts -> to.emit(new ControllerEffect.AskScheduler(number, facts.cib().schedulerInput())));
  }

  static void confirm(Router to, int action) {
    to.transition.sendWith(facts ->
        new TransitionEvent.ActionEnded(facts.state().transition().number(), action, true));
  }

  private static Timer.Kind kind(PlannerEffect.Wait timer) {
    return switch (timer) {
      case FENCING_RETRY -> Timer.Kind.FENCING_RETRY;
      case SCHEDULE_RETRY -> Timer.Kind.SCHEDULE_RETRY;
      case RECHECK -> Timer.Kind.RECHECK;
      case TRANSITION_DELAY -> Timer.Kind.TRANSITION_DELAY;
    };
  }

  static void ofTransition(Router to, TransitionEffect effect) {
    switch (effect) {
      case TransitionEffect.PerformAction perform -> {
        MachineFactCollector facts = to.facts();
        // An earlier effect of the same step may have dropped the plan.
        if (facts.state().planner().isRunning()) {
          perform(to, facts, perform.action());
        }
      }
      case TransitionEffect.StartActionTimer _, TransitionEffect.CancelActionTimer _ -> {
        // Ignore the plan's action timers. Operations and fencings outlast their plan, so they have
        // deadlines of their own.
      }
      case TransitionEffect.EndTransition end ->
          to.planner.send(new PlannerEvent.RunEnded(end.outcome() == TransitionOutcome.COMPLETE));
    }
  }

  private static void perform(Router to, MachineFactCollector facts, GraphAction action) {
    switch (facts.cib().task(action)) {
      case ExecutablePlanAction.Operate task ->
          to.planner.send(facts.cib().operationDue(action, task));
      case ExecutablePlanAction.Await task -> to.planner.send(facts.cib().awaitDue(action, task));
      case ExecutablePlanAction.Unrunnable _ ->
          to.planner.send(new PlannerEvent.ActionUnrunnable(action.id()));
      case ExecutablePlanAction.Fence(NodeName target, PlannedFencingInProgress task) -> {
        if (task.fences()) {
          to.ledger.send(facts.cib().fencingOrdered(target));
        }
        to.nodes.send(
            new NodesEvent.FencingPlanned(
                target, task, facts.cib().holdsNothing(target), facts.situation()));
      }
      case ExecutablePlanAction.Shutdown(NodeName node) -> {
        ImmutableSortedSet<NodeName> members = facts.dcRound().members();
        to.leadership.send(
            new LeadershipEvent.ShutdownPlanned(
                node,
                SortedCollections.only(members, member -> !facts.nodes().isLeaving(member)),
                SortedCollections.only(members, facts.cib()::isLetGo)));
      }
      case ExecutablePlanAction.Release release ->
          release.keys().forEach(key -> to.ledger.send(new LedgerEvent.EntryReleased(key)));
      case ExecutablePlanAction.ForgetResource edit -> {
        to.status.send(new StatusEvent.EditPlanned(edit, facts.cib().ids()));
        confirm(to, action.id());
      }
      case ExecutablePlanAction.Edit edit ->
          to.status.send(new StatusEvent.EditPlanned(edit, facts.cib().ids()));
    }
  }
}
