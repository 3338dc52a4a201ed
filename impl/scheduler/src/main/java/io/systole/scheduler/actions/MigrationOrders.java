package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.Relation.IF_FIRST_UNMIGRATABLE;
import static io.systole.scheduler.preferences.Relation.ORDERED;

import io.systole.scheduler.state.Resource;
import java.util.List;

/** Copies the orderings of starts and stops to the migrations that replace them. */
final class MigrationOrders {

  private final ActionsBuilder actions;

  MigrationOrders(ActionsBuilder actions) {
    this.actions = actions;
  }

  void add() {
    if (actions.cluster.resources().stream().noneMatch(MigrationOrders::migrates)) {
      return;
    }
    for (Order order : List.copyOf(actions.orders)) {
      Resource first = order.first().resource();
      Resource then = order.then().resource();
      boolean unrelated =
          first != null
              && then != null
              && first != then
              && !first.isWithin(then)
              && !then.isWithin(first);
      if (unrelated && first != null && then != null && migrates(then)) {
        add(order, first, then);
      }
      // In Pacemaker's graph the member of a group migrates before the base of that group starts.
      if (unrelated
          && first != null
          && then != null
          && then.isGroup()
          && order.then().task().equals("start")
          && actions.cluster.isForLivePlan()) {
        then.children().stream()
            .filter(MigrationOrders::migrates)
            .forEach(member -> add(order, first, member));
      }
    }
  }

  private static boolean migrates(Resource resource) {
    return resource.isPrimitive() && resource.allowsMigration();
  }

  private void add(Order order, Resource first, Resource then) {
    int conditional =
        migrates(first) ? Order.bits(ORDERED, IF_FIRST_UNMIGRATABLE) : Order.bits(ORDERED);
    int plain = Order.bits(ORDERED);
    boolean resumes = then.status().partialMigrationTarget() != null;
    if (order.first().interval() > 0 || order.then().interval() > 0) {
      return;
    }
    switch (order.first().task() + " " + order.then().task()) {
      case "start start" -> {
        if (migrates(first)) {
          actions.order(first, "migrate_from", then, "migrate_to", plain);
        }
        actions.order(first, "start", then, "migrate_to", conditional);
      }
      case "stop stop" -> {
        actions.order(first, "stop", then, "migrate_to", conditional);
        if (resumes) {
          actions.order(first, "stop", then, "migrate_from", conditional);
        }
      }
      case "promote start" -> actions.order(first, "promote", then, "migrate_to", plain);
      case "demote stop" -> {
        actions.order(first, "demote", then, "migrate_to", plain);
        if (resumes) {
          actions.order(first, "demote", then, "migrate_from", plain);
        }
      }
      default -> {
        // Other orderings have nothing to do with where things are.
      }
    }
  }
}
