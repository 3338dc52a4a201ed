package io.systole.protocol.planning;

import com.google.common.primitives.Longs;
import io.systole.cib.FailCountKey;
import io.systole.kernel.Draft;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import java.util.Optional;

/**
 * Counts how often resources fail on nodes, as node attributes (Pacemaker Explained, "Resource
 * failure"). A failed probe does not count. Nor does a failed migration: the resource may still
 * start on either node.
 *
 * <p>Spec: {@code ResultRules}.
 */
final class FailureCounter {
  private static final String INFINITY = "INFINITY";

  private FailureCounter() {}

  static void count(
      Draft<PlannerState, PlannerEffect> draft, OperationResult failure, ResultFacts facts) {
    Optional<String> increment = increment(failure, facts);
    if (increment.isEmpty()) {
      return;
    }
    NodeName node = failure.node();
    FailCountKey key = failure.failCount();
    // Set last-failure first. Its old value could make the new fail count expire at once.
    if (failure.at().isPresent()) {
      draft.emit(new PlannerEffect.UpdateAttribute(node, key.timeAttribute(), failure.at()));
    }
    if (!increment.get().equals(INFINITY)
        || !facts.attribute(node, key.countAttribute()).equals(increment)) {
      Planner.setBeforePlanning(
          draft, new NodeAttribute(node, key.countAttribute()), increment.get());
    }
  }

  /** Whether the failure is not counted yet: its time differs from the last-failure attribute. */
  static boolean isNew(OperationResult failure, ResultFacts facts) {
    Optional<Long> at = failure.at().map(Longs::tryParse);
    return at.isPresent()
        && !at.equals(
            facts
                .attribute(failure.node(), failure.failCount().timeAttribute())
                .map(Longs::tryParse));
  }

  private static Optional<String> increment(OperationResult failure, ResultFacts facts) {
    Task task = failure.task();
    if (failure.intervalMillis() > 0 || task == Task.PROMOTE || task == Task.DEMOTE) {
      return Optional.of("value++");
    }
    if (task != Task.START && task != Task.STOP) {
      return Optional.empty();
    }
    boolean fatal = task == Task.START ? facts.fatalStart() : facts.fatalStop();
    return Optional.of(fatal ? INFINITY : "value++");
  }
}
