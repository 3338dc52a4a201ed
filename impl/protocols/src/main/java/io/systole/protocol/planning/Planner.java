package io.systole.protocol.planning;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Draft;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.protocol.planning.PlannerEffect.Wait;
import java.util.stream.Stream;

/**
 * Decides when the DC asks the scheduler, and when it drops a plan. It also sets the node
 * attributes that follow from results, such as fail counts, because the next plan has to see them.
 *
 * <p>An event that a plan has not foreseen ends the plan at once. The operations that have begun
 * are in the ledger, and the next plan takes them over.
 *
 * <p>Spec: {@code PlanningNode}.
 */
public final class Planner implements Machine<PlannerState, PlannerEvent, PlannerEffect> {

  @Override
  public Step<PlannerState, PlannerEffect> step(PlannerState state, PlannerEvent event) {
    if (state.stage() == PlanStage.OFF
        && !(event instanceof PlannerEvent.BecameDc || event instanceof PlannerEvent.OfResults)) {
      return Step.refuse(state, PlannerRefusal.NOT_DC);
    }
    Draft<PlannerState, PlannerEffect> draft = new Draft<>(state);
    switch (event) {
      case PlannerEvent.BecameDc _ -> {
        draft.set(PlannerState.off(state.questions()).withStage(PlanStage.SETTLING));
        RunningPlan.want(draft, "a round is complete");
      }
      case PlannerEvent.SteppedDown _ -> {
        draft.set(PlannerState.off(state.questions()));
        Stream.of(Wait.values()).forEach(timer -> draft.emit(new PlannerEffect.CancelTimer(timer)));
      }
      case PlannerEvent.StatesWritten _ -> statesWritten(draft);
      case PlannerEvent.CibCaughtUp _ -> caughtUp(draft);
      case PlannerEvent.PlanWanted wanted -> wanted(draft, wanted.level(), wanted.reason());
      case PlannerEvent.ChangeSeen(CibChangeKind change, String node) ->
          wanted(draft, change.level(), change.reason(node));
      case PlannerEvent.OfResults results -> deriveAttributes(draft, results);
      case PlannerEvent.RetryDue(String reason) -> {
        draft.set(state.withOwed(ImmutableSortedSet.of()));
        RunningPlan.want(draft, reason);
      }
      case PlannerEvent.AttributeWanted wanted ->
          setBeforePlanning(draft, wanted.attribute(), wanted.value());
      case PlannerEvent.AttributeSeen seen ->
          draft.set(state.withOwed(SortedCollections.without(state.owed(), seen.attribute())));
      case PlannerEvent.RemoteFenced(NodeName node) -> RunningPlan.remoteFenced(draft, node);
      case PlannerEvent.AskDue due -> ask(draft, due);
      case PlannerEvent.DelayPassed _ -> delayPassed(draft);
      case PlannerEvent.PlanArrived arrived -> arrived(draft, arrived);
      case PlannerEvent.PlanRead read -> start(draft, read);
      case PlannerEvent.PlanFailed(long number) -> failed(draft, number);
      case PlannerEvent.SchedulerLost _ -> schedulerLost(draft);
      case PlannerEvent.OperationDue due -> RunningPlan.operationDue(draft, due);
      case PlannerEvent.AwaitDue due -> RunningPlan.awaitDue(draft, due);
      case PlannerEvent.ActionUnrunnable(int action) -> RunningPlan.unrunnable(draft, action);
      case PlannerEvent.OrderSent _ -> RunningPlan.progressed(draft);
      case PlannerEvent.ResultSeen seen -> RunningPlan.resultSeen(draft, seen);
      case PlannerEvent.ActionEnded(PlannedAction action, boolean succeeded) ->
          RunningPlan.actionEnded(draft, action, succeeded);
      case PlannerEvent.FencingEnded ended -> RunningPlan.fencingEnded(draft, ended);
      case PlannerEvent.RunObserved run -> RunningPlan.observed(draft, run);
      case PlannerEvent.RunEnded(boolean complete) -> RunningPlan.ended(draft, complete);
    }
    return draft.step();
  }

  private static void statesWritten(Draft<PlannerState, PlannerEffect> draft) {
    if (draft.state().isSettled()) {
      draft.refuse(PlannerRefusal.OTHER_STAGE);
      return;
    }
    draft.set(draft.state().withStage(PlanStage.IDLE));
    draft.emit(new PlannerEffect.CountFailures());
  }

  /** Lets the new DC take over the ledger, now that the CIB has the histories of all members. */
  private static void caughtUp(Draft<PlannerState, PlannerEffect> draft) {
    if (draft.state().isSettled()) {
      draft.emit(new PlannerEffect.OpenLedger());
    } else {
      draft.refuse(PlannerRefusal.OTHER_STAGE);
    }
  }

  private static void wanted(
      Draft<PlannerState, PlannerEffect> draft, NeedForNewPlan.Level level, String reason) {
    PlannerState state = draft.state();
    if (level == NeedForNewPlan.Level.OUTDATED) {
      // After too many changes in a row, the DC runs an outdated plan rather than none. That plan
      // must not miss an attribute that the DC has set itself. So the count stays at 0 while the
      // CIB lacks such an attribute.
      int changes = state.owed().isEmpty() ? state.demand().changes() + 1 : 0;
      draft.set(state.withDemand(state.demand().withChanges(changes)));
    }
    RunningPlan.raise(draft, level, reason);
  }

  private static void deriveAttributes(
      Draft<PlannerState, PlannerEffect> draft, PlannerEvent.OfResults event) {
    switch (event) {
      case PlannerEvent.ResultRead(OperationResult result, ResultFacts facts) -> {
        if (!result.asExpected()) {
          FailureCounter.count(draft, result, facts);
        }
        FenceDeviceStartRetries.seen(draft, result, facts);
        PromotionHolds.seen(draft, result, facts);
      }
      case PlannerEvent.FailuresFound found -> {
        for (OperationResult failure : found.failures()) {
          if (FailureCounter.isNew(failure, found.facts())) {
            FailureCounter.count(draft, failure, found.facts());
          }
          FenceDeviceStartRetries.seen(draft, failure, found.facts());
        }
      }
      case PlannerEvent.DeviceRetryDue due -> FenceDeviceStartRetries.due(draft, due);
      case PlannerEvent.HoldsScored scored ->
          scored
              .holds()
              .forEach(hold -> draft.emit(PlannerEffect.removal(hold.node(), hold.name())));
    }
  }

  /** Sets an attribute. The next plan waits up to 2 seconds for the CIB to contain it. */
  static void setBeforePlanning(
      Draft<PlannerState, PlannerEffect> draft, NodeAttribute attribute, String value) {
    PlannerState state = draft.state();
    if (state.stage() != PlanStage.OFF) {
      draft.set(state.withOwed(SortedCollections.with(state.owed(), attribute)));
      draft.emit(new PlannerEffect.SetAttribute(attribute, value));
      draft.emit(new PlannerEffect.StartTimer(Wait.SCHEDULE_RETRY));
    }
  }

  /** Asks the scheduler once changed attributes are in the CIB, or sooner if they keep changing. */
  private static void ask(Draft<PlannerState, PlannerEffect> draft, PlannerEvent.AskDue due) {
    PlannerState state = draft.state();
    NeedForNewPlan demand = state.demand();
    if (!state.wantsToAsk() || (due.early() && !demand.isStarved())) {
      draft.refuse(PlannerRefusal.NOT_WANTED);
    } else if (!due.readiness().isComplete()) {
      draft.refuse(PlannerRefusal.NOT_READY);
    } else if (!due.delayed() || demand.delay() == NeedForNewPlan.Delay.OVER) {
      draft.set(state.asking());
      draft.emit(new PlannerEffect.CancelTimer(Wait.FENCING_RETRY));
      draft.emit(new PlannerEffect.CancelTimer(Wait.SCHEDULE_RETRY));
      draft.emit(new PlannerEffect.AskScheduler(draft.state().questions()));
    } else if (demand.delay() == NeedForNewPlan.Delay.NOT_BEGUN) {
      draft.set(state.withDemand(demand.with(NeedForNewPlan.Delay.RUNNING)));
      draft.emit(new PlannerEffect.StartTimer(Wait.TRANSITION_DELAY));
    }
  }

  private static void delayPassed(Draft<PlannerState, PlannerEffect> draft) {
    NeedForNewPlan demand = draft.state().demand();
    if (demand.delay() == NeedForNewPlan.Delay.RUNNING) {
      draft.set(draft.state().withDemand(demand.with(NeedForNewPlan.Delay.OVER)));
    }
  }

  private static void arrived(
      Draft<PlannerState, PlannerEffect> draft, PlannerEvent.PlanArrived plan) {
    PlannerState state = draft.state();
    if (!awaits(state, plan.number())) {
      draft.refuse(PlannerRefusal.NOT_ASKED);
    } else if (state.demand().endsPlan()) {
      draft.set(state.withStage(PlanStage.IDLE));
    } else {
      draft.emit(new PlannerEffect.ReadPlan(plan.number(), plan.graph(), plan.nowSeconds()));
    }
  }

  private static void start(Draft<PlannerState, PlannerEffect> draft, PlannerEvent.PlanRead plan) {
    PlannerState state = draft.state();
    if (state.stage() != PlanStage.ASKED || state.demand().endsPlan()) {
      draft.refuse(PlannerRefusal.NOT_ASKED);
      return;
    }
    draft.set(
        state
            .withStage(PlanStage.RUNNING)
            .withDemand(state.demand().with(NeedForNewPlan.Delay.NOT_BEGUN))
            .withLinks(WaitingPlanActions.NONE));
    draft.emit(
        plan.recheck()
            .<PlannerEffect>map(PlannerEffect.StartRecheck::new)
            .orElse(new PlannerEffect.CancelTimer(Wait.RECHECK)));
    draft.emit(new PlannerEffect.StartPlan(plan.graph(), plan.nowSeconds()));
  }

  private static void failed(Draft<PlannerState, PlannerEffect> draft, long number) {
    if (awaits(draft.state(), number)) {
      draft.set(draft.state().withStage(PlanStage.IDLE));
      draft.emit(new PlannerEffect.StartTimer(Wait.SCHEDULE_RETRY));
    } else {
      draft.refuse(PlannerRefusal.NOT_ASKED);
    }
  }

  private static void schedulerLost(Draft<PlannerState, PlannerEffect> draft) {
    if (draft.state().stage() == PlanStage.ASKED) {
      draft.set(draft.state().withStage(PlanStage.IDLE));
      RunningPlan.want(draft, "the scheduler was restarted");
    }
  }

  private static boolean awaits(PlannerState state, long number) {
    return state.stage() == PlanStage.ASKED && state.questions() == number;
  }
}
