package io.systole.protocol.controller;

import io.systole.cib.graph.GraphAction;
import io.systole.protocol.join.JoinEvent;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Lets a migration end that an earlier round has ordered. Its entry on the source is the only sign
 * that the target may run the resource, and a further operation there would replace that entry. The
 * wait ends with the timeout of the migration.
 */
final class PendingMigrations {

  private PendingMigrations() {}

  static boolean exist(StepContext step) {
    return step.state()
        .daemons()
        .cib()
        .status()
        .descendants()
        .anyMatch(PendingMigrations::isPending);
  }

  /** Whether the action's resource is migrating away from the action's node. */
  static boolean forbid(StepContext step, GraphAction action) {
    Optional<Element> state = action.node().flatMap(step.state().daemons().cib()::nodeState);
    return action
        .element()
        .child("primitive")
        .flatMap(primitive -> SeenResult.resource(state, primitive.id()))
        .filter(history -> history.children().stream().anyMatch(PendingMigrations::isPending))
        .isPresent();
  }

  /** Whether it is the end of a migration that the running plan has not foreseen. */
  static boolean hasEnded(StepContext step, SeenResult result) {
    return result.name().equals("migrate_to")
        && !result.isPending()
        && result.key().filter(key -> ActionResults.isAwaited(step, key)).isEmpty();
  }

  /** The entry of an overdue order could stay pending. A new round asks the executor. */
  static void overdue(StepContext step, GraphAction action) {
    if (action.operation().equals("migrate_to")) {
      step.state().dc().ifPresent(dc -> step.stepJoin(new JoinEvent.RoundWanted(dc.epoch())));
    }
  }

  private static boolean isPending(Element entry) {
    return entry.attribute("operation", "").equals("migrate_to")
        && entry.attribute("op-status", "").equals("-1");
  }
}
