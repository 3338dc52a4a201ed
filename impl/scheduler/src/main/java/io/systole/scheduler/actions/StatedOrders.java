package io.systole.scheduler.actions;

import io.systole.scheduler.preferences.OrderConstraint;
import io.systole.scheduler.state.Resource;

/** The orderings that the administrator stated. */
final class StatedOrders {

  private final ActionsBuilder actions;

  StatedOrders(ActionsBuilder actions) {
    this.actions = actions;
  }

  void add() {
    for (OrderConstraint constraint : actions.preferences.orders()) {
      actions.orders.add(
          new Order(
              end(constraint.first()), end(constraint.then()), Order.bits(constraint.relations())));
    }
  }

  private Order.End end(OrderConstraint.End end) {
    Resource resource = end.resource();
    if (resource != null) {
      return Order.End.of(resource, end.operation(), 0);
    }
    Action point = actions.action(Action.Name.point(end.operation(), end.operation()), null, true);
    point.pseudo = true;
    point.neededBefore = end.needed();
    return Order.End.only(point);
  }
}
