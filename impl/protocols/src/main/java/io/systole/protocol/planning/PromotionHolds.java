package io.systole.protocol.planning;

import io.systole.cib.PromotionAttributes;
import io.systole.kernel.Draft;
import io.systole.kernel.Task;

/**
 * Keeps a primary from being demoted just because it has no promotion score yet. Many agents set
 * the score only in a recurring monitor, and no monitor runs in maintenance. So if a probe finds a
 * primary without a score, the DC sets a node attribute, the hold. The attribute manager removes
 * the hold when the transient score is set or deleted.
 *
 * <p>Spec: {@code ResultRules}.
 */
final class PromotionHolds {
  private PromotionHolds() {}

  static void seen(
      Draft<PlannerState, PlannerEffect> draft, OperationResult result, ResultFacts facts) {
    String hold = PromotionAttributes.hold(result.resource());
    boolean held = facts.attribute(result.node(), hold).isPresent();
    Task task = result.task();
    if (held && (task.bringsUp() || task.takesDown())) {
      // The cluster has changed the instance's role on purpose, so the hold is obsolete.
      draft.emit(PlannerEffect.removal(result.node(), hold));
    } else if (!held
        && task == Task.MONITOR
        && result.intervalMillis() == 0
        && result.promotedWithoutScore()) {
      Planner.setBeforePlanning(draft, new NodeAttribute(result.node(), hold), "true");
    }
  }
}
