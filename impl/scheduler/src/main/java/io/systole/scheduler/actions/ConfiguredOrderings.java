package io.systole.scheduler.actions;

import io.systole.scheduler.preferences.OrderingConstraint;
import io.systole.scheduler.state.Resource;

/** The orderings from the configured constraints. */
final class ConfiguredOrderings {

  private final ActionsBuilder actions;

  ConfiguredOrderings(ActionsBuilder actions) {
    this.actions = actions;
  }

  void add() {
    for (OrderingConstraint constraint : actions.preferences.orderings()) {
      actions.orderings.add(
          new Ordering(
              end(constraint.first()),
              end(constraint.then()),
              Ordering.bits(constraint.relations())));
    }
  }

  private Ordering.End end(OrderingConstraint.End end) {
    Resource resource = end.resource();
    if (resource != null) {
      return Ordering.End.of(resource, end.operation(), 0);
    }
    Action point = actions.action(Action.Name.point(end.operation(), end.operation()), null, true);
    point.pseudo = true;
    point.neededBefore = end.needed();
    return Ordering.End.only(point);
  }
}
