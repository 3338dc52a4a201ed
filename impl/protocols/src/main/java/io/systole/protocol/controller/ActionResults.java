package io.systole.protocol.controller;

import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.Ending;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionState;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Extracts from a new CIB the DC's orders that have ended, and the events that it did not order.
 */
final class ActionResults {

  private ActionResults() {}

  static void cibChanged(StepContext step, Cib before, Cib after) {
    boolean settled =
        step.state().dc().filter(dc -> dc.stage() != DcState.Stage.SETTLING).isPresent();
    if (!settled) {
      // Until then nothing is under way, and the scheduler will be asked anyway.
      return;
    }
    CibDifference difference = CibDifference.between(before, after);
    // Before the results, which would let an outdated plan go on.
    noteChanges(step, difference, after);
    TreeSet<String> runs = new TreeSet<>();
    // A failure leaves two entries: what was last done, and that it failed.
    difference.results().stream()
        .filter(result -> !result.isPending() && runs.add(result.run()))
        .sorted(Comparator.comparing(SeenResult::isAsExpected))
        .forEachOrdered(result -> seen(step, result));
    for (Intent intent : step.ledger().writes().last()) {
      if (intent.call().is("notify") && step.ledger().underWay(intent.key()).isPresent()) {
        LedgerTakeover.resultOf(after, intent).ifPresent(ending -> ended(step, intent, ending));
      }
    }
  }

  private static void noteChanges(StepContext step, CibDifference difference, Cib after) {
    if (difference.connected()) {
      SchedulerRequests.want(step, "a remote node has connected");
    }
    if (difference.configuration()) {
      PromotionHolds.configurationChanged(step);
      SchedulerRequests.changed(step, "the configuration was changed");
    }
    if (difference.tickets()) {
      SchedulerRequests.want(step, "a ticket was changed");
    }
    Optional<String> changed = Optional.empty();
    for (NodeName node : Sets.filter(difference.attributes(), one -> !isFenced(step, one))) {
      String reason = "the attributes of " + node + " were changed";
      if (isDisconnected(step, after, node)) {
        // The next plan connects the node again, and would keep its resources waiting for that.
        SchedulerRequests.wantAfterwards(step, reason);
      } else {
        changed = Optional.of(reason);
      }
    }
    changed.ifPresent(reason -> SchedulerRequests.changed(step, reason));
    for (NodeName node : Sets.filter(difference.forgotten(), one -> !isFenced(step, one))) {
      SchedulerRequests.want(step, "history of " + node + " was removed");
    }
  }

  /**
   * Whether it is a remote node whose connection was stopped. The purge of its attributes can
   * arrive before the result of that stop.
   */
  private static boolean isDisconnected(StepContext step, Cib cib, NodeName node) {
    return cib.nodeState(node)
        .map(NodeState::new)
        .filter(NodeState::isRemote)
        .filter(state ->
            !state.isMember()
                || step.ledger().underWay().stream()
                    .map(Intent::call)
                    .anyMatch(call -> call.is("stop") && call.resource().equals(node.value())))
        .isPresent();
  }

  private static boolean isFenced(StepContext step, NodeName node) {
    return RemoteFencing.isFenced(step, node)
        || step.state().dc().filter(dc -> dc.fenced().contains(node)).isPresent();
  }

  private static void seen(StepContext step, SeenResult result) {
    boolean expected = result.isAsExpected();
    if (!expected) {
      FailureCounter.count(step, result);
    }
    DeviceRetries.seen(step, result);
    PromotionHolds.seen(step, result);
    Optional<Intent> intent = result.key().flatMap(step.ledger()::underWay);
    if (intent.isPresent()) {
      ended(step, intent.get(), expected ? Ending.SUCCEEDED : Ending.FAILED);
    } else {
      notAwaited(step, result.resource(), result.node());
    }
  }

  private static void notAwaited(StepContext step, String resource, NodeName node) {
    SchedulerRequests.want(step, "a result of " + resource + " on " + node + " was not awaited");
  }

  /** A plan that the scheduler is still making assumes a success, so it stays right. */
  private static void ended(StepContext step, Intent intent, Ending ending) {
    boolean assumed =
        ending == Ending.SUCCEEDED
            && step.state()
                .dc()
                .filter(dc -> dc.stage() == DcState.Stage.ASKED || dc.demand().endsPlan())
                .isPresent();
    if (!assumed && awaiting(step, intent.key()).isEmpty()) {
      notAwaited(step, intent.call().resource(), intent.call().node());
    }
    step.stepLedger(new LedgerEvent.OperationEnded(intent.key(), ending));
  }

  /** The action of the running plan that waits for an order: its own, or one of an earlier plan. */
  static Optional<GraphAction> awaiting(StepContext step, TransitionKey key) {
    TransitionState transition = step.state().transition();
    boolean own =
        key.coordinator().equals(step.constants().uuid())
            && key.transition() == transition.number();
    Optional<Integer> action =
        own
            ? Optional.of(key.action())
            : step.state().dc().map(dc -> dc.links().awaited().get(key));
    return transition
        .run()
        .flatMap(run -> action.filter(run::isStarted).flatMap(run.graph()::action));
  }

  /** The plan goes on only if an action has ended as it had foreseen. */
  static void actionEnded(StepContext step, GraphAction action, Ending ending) {
    if (ending != Ending.SUCCEEDED) {
      SchedulerRequests.want(step, action.key() + " failed");
    } else if (action.element().has(LedgerMarks.REPLANS)) {
      SchedulerRequests.want(step, action.key() + " has ended");
    } else {
      step.stepTransition(
          new TransitionEvent.ActionEnded(step.state().transition().number(), action.id(), true));
    }
  }

  /** An order without entries in the CIB has ended. A notification that fails changes nothing. */
  static void orderEnded(StepContext step, ControllerMessage.OrderEnded ended) {
    Optional<Intent> intent = step.ledger().underWay(ended.key());
    if (intent.isEmpty()) {
      step.refuse(ControllerRefusal.NOT_ASKED);
      return;
    }
    boolean done = ended.key().expects(ended.rc()) || intent.get().call().is("notify");
    ended(step, intent.get(), done ? Ending.SUCCEEDED : Ending.NEVER_BEGUN);
  }
}
