package io.systole.protocol.controller;

import io.systole.cib.graph.ActionKind;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.NodeName;
import io.systole.protocol.transition.TransitionEffect;
import io.systole.protocol.transition.TransitionEvent;
import java.util.Optional;

/** Carries out what a transition asks for. */
final class TransitionEffectHandler {

  private TransitionEffectHandler() {}

  static void carryOut(StepContext step, TransitionEffect effect) {
    switch (effect) {
      case TransitionEffect.PerformAction perform ->
          perform(step, perform.transition(), perform.action());
      case TransitionEffect.StartActionTimer start ->
          step.emit(
              new ControllerEffect.StartTimer(
                  timer(start.transition(), start.action()), start.after()));
      case TransitionEffect.CancelActionTimer cancel ->
          step.emit(new ControllerEffect.CancelTimer(timer(cancel.transition(), cancel.action())));
      case TransitionEffect.EndTransition end -> SchedulerRequests.ended(step, end);
    }
  }

  private static Timer timer(long transition, int action) {
    return new Timer(Timer.Kind.ACTION, transition + ":" + action);
  }

  private static void perform(StepContext step, long transition, GraphAction action) {
    if (action.kind() == ActionKind.PSEUDO) {
      if (RemoteFencing.isFencing(action)) {
        action.node().ifPresent(guest -> RemoteFencing.forget(step, guest));
      }
      return;
    }
    Optional<NodeName> performer = action.performer();
    if (performer.isEmpty()) {
      fail(step, transition, action);
      return;
    }
    if (action.kind() == ActionKind.RESOURCE) {
      order(step, transition, action, performer.get());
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
      default -> fail(step, transition, action);
    }
  }

  private static void order(StepContext step, long transition, GraphAction action, NodeName node) {
    Optional<DcState> coordination = step.state().dc();
    if (coordination.isEmpty()
        || !coordination.get().members().contains(node)
        || UnseenStarts.forbid(step, action)
        || PendingMigrations.forbid(step, action)
        || RemoteFencing.forbids(step, action)) {
      fail(step, transition, action);
      return;
    }
    TransitionKey key =
        new TransitionKey(action.id(), transition, action.targetRc(), step.constants().uuid());
    step.multicast(
        new ControllerMessage.OperationOrdered(
            coordination.get().epoch(),
            node,
            key,
            action.element().with("transition-key", key.toString())));
  }

  /** Fails an action that no node can run. The scheduler is then asked again. */
  private static void fail(StepContext step, long transition, GraphAction action) {
    step.stepTransition(new TransitionEvent.ActionEnded(transition, action.id(), false));
  }
}
