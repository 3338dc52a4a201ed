package io.systole.protocol.status;

import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.history.Intent;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.Ending;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.planning.PlanDemand.Level;
import io.systole.protocol.planning.PlannerEvent;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeSet;

/** Finds in a new CIB the results of operations, and the changes that need a new plan. */
final class PlanReasons {

  private PlanReasons() {}

  static void cibChanged(StatusStep step, Cib before) {
    if (!step.scope().planner().isSettled()) {
      // Until then nothing is under way, and the scheduler will be asked anyway.
      return;
    }
    CibDifference difference = CibDifference.between(before, step.cib());
    // Before the results, which would let an outdated plan go on.
    noteChanges(step, difference);
    TreeSet<String> runs = new TreeSet<>();
    // A failure leaves two entries: what was last done, and that it failed.
    difference.results().stream()
        .filter(result -> !result.isPending() && runs.add(result.run()))
        .sorted(Comparator.comparing(SeenResult::isAsExpected))
        .forEachOrdered(result -> step.emit(new StatusEffect.PassResult(result)));
    LedgerState ledger = step.scope().ledger();
    for (Intent intent : ledger.writes().last()) {
      if (intent.call().is("notify") && ledger.underWay(intent.key()).isPresent()) {
        LedgerTakeover.successOf(step.cib(), intent)
            .map(success -> success ? Ending.SUCCEEDED : Ending.FAILED)
            .ifPresent(ending -> step.emit(new StatusEffect.EndNotification(intent.key(), ending)));
      }
    }
  }

  static void noteChanges(StatusStep step, CibDifference difference) {
    if (difference.connected()) {
      want(step, Level.REFUTED, "a remote node has connected");
    }
    if (difference.configuration()) {
      PromotionHolds.configurationChanged(step);
      want(step, Level.OUTDATED, "the configuration was changed");
    }
    if (difference.tickets()) {
      want(step, Level.REFUTED, "a ticket was changed");
    }
    Optional<String> changed = Optional.empty();
    for (NodeName node : Sets.filter(difference.attributes(), one -> !isFenced(step, one))) {
      String reason = "the attributes of " + node + " were changed";
      if (isDisconnected(step, node)) {
        // The next plan connects the node again, and would keep its resources waiting for that.
        want(step, Level.INCOMPLETE, reason);
      } else {
        changed = Optional.of(reason);
      }
    }
    changed.ifPresent(reason -> want(step, Level.OUTDATED, reason));
    for (NodeName node : Sets.filter(difference.forgotten(), one -> !isFenced(step, one))) {
      want(step, Level.REFUTED, "history of " + node + " was removed");
    }
  }

  /**
   * Whether it is a remote node whose connection was stopped. The purge of its attributes can
   * arrive before the result of that stop.
   */
  private static boolean isDisconnected(StatusStep step, NodeName node) {
    return step.cib()
        .nodeState(node)
        .map(NodeState::new)
        .filter(NodeState::isRemote)
        .filter(state ->
            !state.isMember()
                || step.scope().ledger().underWay().stream()
                    .map(Intent::call)
                    .anyMatch(call -> call.is("stop") && call.resource().equals(node.value())))
        .isPresent();
  }

  private static boolean isFenced(StatusStep step, NodeName node) {
    return RemoteFencing.isFenced(step.cib(), node) || step.scope().nodes().isDown(node);
  }

  private static void want(StatusStep step, Level level, String reason) {
    step.emit(new StatusEffect.Plan(new PlannerEvent.PlanWanted(level, reason)));
  }
}
