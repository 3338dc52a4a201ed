package io.systole.protocol.controller;

import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.NodeName;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionState;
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
    if (difference.connected()) {
      // Before the results, which would let resources start there that were not probed.
      SchedulerRequests.want(step, "a remote node has connected");
    }
    if (difference.results().stream().anyMatch(each -> PendingMigrations.hasEnded(step, each))) {
      // Before the other results, which could release the stop on the source.
      SchedulerRequests.want(step, "a migration has ended");
    }
    TreeSet<String> runs = new TreeSet<>();
    for (SeenResult result : difference.results()) {
      // A failure leaves two entries: what was last done, and that it failed.
      if (runs.add(result.run())) {
        seen(step, result);
      }
    }
    if (difference.configuration()) {
      PromotionHolds.configurationChanged(step);
      SchedulerRequests.want(step, "the configuration was changed");
    }
    if (difference.tickets()) {
      SchedulerRequests.want(step, "a ticket was changed");
    }
    for (NodeName node : difference.attributes()) {
      if (isFenced(step, node)) {
        continue;
      }
      String reason = "the attributes of " + node + " were changed";
      if (isDisconnected(step, after, node)) {
        // The next plan connects the node again, and would keep its resources waiting for that.
        SchedulerRequests.wantAfterwards(step, reason);
      } else {
        SchedulerRequests.want(step, reason);
      }
    }
    for (NodeName node : difference.forgotten()) {
      if (!isFenced(step, node)) {
        SchedulerRequests.want(step, "history of " + node + " was removed");
      }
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
                || step.state()
                    .transition()
                    .run()
                    .filter(run -> run.awaits(node + "_stop_0"))
                    .isPresent())
        .isPresent();
  }

  private static boolean isFenced(StepContext step, NodeName node) {
    return RemoteFencing.isFenced(step, node)
        || step.state().dc().filter(dc -> dc.fenced().contains(node)).isPresent();
  }

  private static void seen(StepContext step, SeenResult result) {
    if (result.isPending()) {
      return;
    }
    boolean expected = result.isAsExpected();
    if (!expected) {
      FailureCounter.count(step, result);
    }
    DeviceRetries.seen(step, result);
    PromotionHolds.seen(step, result);
    Optional<TransitionKey> own = result.key().filter(key -> isAwaited(step, key));
    if (own.isPresent()) {
      step.stepTransition(
          new TransitionEvent.ActionEnded(own.get().transition(), own.get().action(), expected));
    } else {
      SchedulerRequests.want(
          step, "a result of " + result.resource() + " on " + result.node() + " was not awaited");
    }
  }

  /** Whether the running transition waits for this. */
  static boolean isAwaited(StepContext step, TransitionKey key) {
    TransitionState transition = step.state().transition();
    return key.uuid().equals(step.constants().uuid())
        && key.transition() == transition.number()
        && transition.run().filter(run -> run.isStarted(key.action())).isPresent();
  }

  /** An agent that takes no notifications, or fails at one, changes nothing. */
  private static boolean isNotification(StepContext step, TransitionKey key) {
    return step.state()
        .transition()
        .run()
        .flatMap(run -> run.graph().action(key.action()))
        .filter(action -> action.operation().equals("notify"))
        .isPresent();
  }

  /** An order without entries in the CIB has ended. */
  static void orderEnded(StepContext step, ControllerMessage.OrderEnded ended) {
    if (!isAwaited(step, ended.key())) {
      step.refuse(ControllerRefusal.NOT_ASKED);
      return;
    }
    boolean expected = ended.key().expects(ended.rc()) || isNotification(step, ended.key());
    step.stepTransition(
        new TransitionEvent.ActionEnded(ended.key().transition(), ended.key().action(), expected));
  }
}
