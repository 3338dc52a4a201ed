package io.systole.protocol.controller;

import io.systole.cib.graph.ActionKind;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.protocol.operations.Ending;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.OrderRequest;
import io.systole.protocol.transition.TransitionEffect;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.xml.Element;
import java.util.Optional;

/** Carries out what a transition asks for. */
final class TransitionEffectHandler {

  private TransitionEffectHandler() {}

  static void carryOut(StepContext step, TransitionEffect effect) {
    switch (effect) {
      case TransitionEffect.PerformAction perform -> {
        // An earlier effect of the same step may have dropped the plan.
        if (SchedulerRequests.isRunning(step)) {
          perform(step, perform.transition(), perform.action());
        }
      }
      case TransitionEffect.StartActionTimer _, TransitionEffect.CancelActionTimer _ -> {
        // Operations and fencings outlast their plan, so they have deadlines of their own.
      }
      case TransitionEffect.EndTransition end -> SchedulerRequests.ended(step, end);
    }
  }

  private static void perform(StepContext step, long transition, GraphAction action) {
    if (action.kind() == ActionKind.PSEUDO) {
      if (action.fences()) {
        action.node().ifPresent(guest -> RemoteFencing.forget(step, guest));
      } else if (action.operation().equals(LedgerMarks.RELEASE)) {
        release(step, transition, action);
      }
      return;
    }
    Optional<NodeName> performer = action.performer();
    if (performer.isEmpty()) {
      retryLater(step, action);
      return;
    }
    if (action.kind() == ActionKind.RESOURCE) {
      order(step, transition, action, performer.get());
      return;
    }
    if (action.operation().equals(LedgerMarks.AWAIT)) {
      await(step, action);
      return;
    }
    // The cluster's own actions are about the node, whoever could reach it.
    NodeName node = action.node().orElse(performer.get());
    switch (action.operation()) {
      case "stonith" -> FencingEffectHandler.fence(step, action, node);

      case "do_shutdown" -> NodeShutdown.order(step, node);
      case "clear_failcount" -> FailureCounter.clear(step, action, node);
      case "lrm_delete" -> {
        HistoryEdits.forget(step, action, node);
        step.stepTransition(new TransitionEvent.ActionEnded(transition, action.id(), true));
      }
      default -> retryLater(step, action);
    }
  }

  /** An order for a node whose controller is being restarted waits in the ledger. */
  private static void order(StepContext step, long transition, GraphAction action, NodeName node) {
    if (!step.state().dc().orElseThrow().members().contains(node)
        && !step.state().nodes().awaited().contains(node)) {
      retryLater(step, action);
    } else if (!RemoteFencing.holdsBack(step, action)) {
      Intent intent = Intents.of(key(step, transition, action.id(), action.targetRc()), action);
      boolean urgent = action.element().has(LedgerMarks.URGENT);
      int priority = Values.integer(action.element().attribute(LedgerMarks.PRIORITY, ""), 0);
      step.stepLedger(new LedgerEvent.OrderRequested(new OrderRequest(intent, urgent, priority)));
    }
  }

  private static TransitionKey key(StepContext step, long transition, int action, int targetRc) {
    long epoch = step.state().dc().orElseThrow().epoch().number();
    return new TransitionKey(
        action, transition, targetRc, TransitionKey.uuid(step.constants().uuid(), epoch));
  }

  /** The operation may have succeeded while the scheduler planned. Any other end voids the plan. */
  private static void await(StepContext step, GraphAction action) {
    Optional<Intent> intent =
        action
            .element()
            .attribute(LedgerMarks.INTENT)
            .flatMap(TransitionKey::parse)
            .flatMap(step.ledger()::underWay);
    if (intent.isPresent()) {
      step.changeDc(dc -> dc.with(dc.links().awaiting(intent.get().key(), action.id())));
    } else {
      ActionResults.actionEnded(step, action, Ending.SUCCEEDED);
    }
  }

  private static void release(StepContext step, long transition, GraphAction action) {
    for (Element entry : action.element().children(LedgerMarks.ENTRY)) {
      int own = Values.integer(entry.attribute(LedgerMarks.ACTION, ""), -1);
      TransitionKey key =
          entry
              .attribute(LedgerMarks.INTENT)
              .flatMap(TransitionKey::parse)
              .orElse(key(step, transition, own, OcfResult.OK));
      step.stepLedger(new LedgerEvent.EntryReleased(key));
    }
  }

  /** No node can run the action. The same plan would follow at once, so the next one waits. */
  private static void retryLater(StepContext step, GraphAction action) {
    SchedulerRequests.stall(step, action);
    step.startTimer(Timer.Kind.SCHEDULE_RETRY);
  }
}
