package io.systole.protocol.planning;

import com.google.common.collect.Iterables;
import io.systole.kernel.Draft;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.planning.PlannerEffect.Wait;
import java.util.Optional;

/** Handles the events of the running plan, and drops the plan when something unplanned happens. */
final class RunningPlan {

  private RunningPlan() {}

  /** Requests a new plan, because the cluster is not as the last plan assumes. */
  static void want(Draft<PlannerState, PlannerEffect> draft, String reason) {
    raise(draft, NeedForNewPlan.Level.REFUTED, reason);
  }

  static void raise(
      Draft<PlannerState, PlannerEffect> draft, NeedForNewPlan.Level level, String reason) {
    draft.set(draft.state().withDemand(draft.state().demand().raised(level, reason)));
    if (draft.state().isRunning() && draft.state().demand().endsPlan()) {
      drop(draft);
    }
  }

  /**
   * Requests the order for an operation. A reconnection to a remote node must wait until the CIB
   * records that node's fencing. Otherwise the late record would mark the reconnected node as
   * fenced.
   */
  static void operationDue(
      Draft<PlannerState, PlannerEffect> draft, PlannerEvent.OperationDue due) {
    if (!runs(draft)) {
      return;
    }
    if (!due.reachable()) {
      unrunnable(draft, due.action());
      return;
    }
    switch (due.fencing()) {
      case NONE -> draft.emit(new PlannerEffect.RequestOrder(due.request()));
      case UNDER_WAY -> stall(draft, due.action());
      case UNRECORDED -> want(draft, due.request().intent().call().resource() + " was fenced");
    }
  }

  /** Plans again, because only a new plan retries a reconnection that the fencing has blocked. */
  static void remoteFenced(Draft<PlannerState, PlannerEffect> draft, NodeName node) {
    if (!draft.state().links().stalled().isEmpty()) {
      want(draft, node + " was fenced");
    }
  }

  /**
   * Makes an action wait for an operation of an earlier plan. If that operation has already ended,
   * it must have succeeded: a failure would have dropped the current plan.
   */
  static void awaitDue(Draft<PlannerState, PlannerEffect> draft, PlannerEvent.AwaitDue due) {
    if (runs(draft)) {
      PlannerState state = draft.state();
      due.key()
          .ifPresentOrElse(
              key -> draft.set(state.withLinks(state.links().awaiting(key, due.action().id()))),
              () -> actionEnded(draft, due.action(), /* succeeded= */ true));
    }
  }

  /**
   * Marks an action that no node can run as blocked. Plans again only after a pause, because an
   * immediate plan would contain the same action.
   */
  static void unrunnable(Draft<PlannerState, PlannerEffect> draft, int action) {
    if (runs(draft)) {
      stall(draft, action);
      draft.emit(new PlannerEffect.StartTimer(Wait.SCHEDULE_RETRY));
    }
  }

  /**
   * Handles an operation's result, and plans again if it was unexpected. The scheduler assumes that
   * running operations succeed, so a success during planning needs no further plan.
   */
  static void resultSeen(Draft<PlannerState, PlannerEffect> draft, PlannerEvent.ResultSeen seen) {
    PlannerState state = draft.state();
    boolean assumed =
        seen.ending() == LedgerEntryOutcome.SUCCEEDED
            && (state.stage() == PlanStage.ASKED || state.demand().endsPlan());
    if (seen.key().isEmpty() || !(assumed || seen.awaited())) {
      want(draft, "a result of " + seen.label() + " was not awaited");
    }
    seen.key().ifPresent(key -> draft.emit(new PlannerEffect.EndOperation(key, seen.ending())));
  }

  static void actionEnded(
      Draft<PlannerState, PlannerEffect> draft, PlannedAction action, boolean succeeded) {
    if (!runs(draft)) {
      return;
    }
    if (!succeeded) {
      want(draft, action.label() + " failed");
    } else if (action.replans()) {
      want(draft, action.label() + " has ended");
    } else {
      draft.emit(new PlannerEffect.ConfirmAction(action.id()));
    }
  }

  /** Handles the end of a fencing. A failure blocks only the actions that depend on it. */
  static void fencingEnded(
      Draft<PlannerState, PlannerEffect> draft, PlannerEvent.FencingEnded ended) {
    Optional<PlannedAction> action = ended.action().filter(_ -> draft.state().isRunning());
    if (!ended.succeeded()) {
      action.ifPresent(failed -> stall(draft, failed.id()));
    } else if (action.isPresent()) {
      actionEnded(draft, action.get(), /* succeeded= */ true);
    } else {
      want(draft, ended.reason());
    }
  }

  /**
   * Drops the plan if it is invalid, or if none of its started actions can ever end. If a new plan
   * is due, also drops a plan that merely waits for the operations of earlier plans.
   */
  static void observed(Draft<PlannerState, PlannerEffect> draft, PlannerEvent.RunObserved run) {
    if (!runs(draft)) {
      return;
    }
    if (!run.writing()) {
      progressed(draft);
    }
    NeedForNewPlan demand = draft.state().demand();
    WaitingPlanActions links = draft.state().links();
    if (demand.endsPlan()
        || Iterables.all(
            run.started(),
            id ->
                links.stalled().contains(id)
                    || (demand.exists() && links.waiting().contains(id)))) {
      drop(draft);
      draft.emit(new PlannerEffect.Dispatch());
    }
  }

  static void ended(Draft<PlannerState, PlannerEffect> draft, boolean complete) {
    draft.set(draft.state().withStage(PlanStage.IDLE));
    progressed(draft);
    if (!complete) {
      draft.emit(new PlannerEffect.StartTimer(Wait.SCHEDULE_RETRY));
    }
  }

  /** Resets the counter of CIB changes that have kept plans from making progress. */
  static void progressed(Draft<PlannerState, PlannerEffect> draft) {
    draft.set(draft.state().withDemand(draft.state().demand().withChanges(0)));
  }

  private static void drop(Draft<PlannerState, PlannerEffect> draft) {
    draft.set(draft.state().withStage(PlanStage.IDLE));
    draft.emit(new PlannerEffect.DropPlan());
  }

  private static void stall(Draft<PlannerState, PlannerEffect> draft, int action) {
    draft.set(draft.state().withLinks(draft.state().links().stalling(action)));
  }

  private static boolean runs(Draft<PlannerState, PlannerEffect> draft) {
    if (!draft.state().isRunning()) {
      draft.refuse(PlannerRefusal.NOT_RUNNING);
    }
    return draft.state().isRunning();
  }
}
