package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.GUEST_ALLOWED;
import static io.systole.scheduler.preferences.OrderingRelation.IF_FIRST_UNMIGRATABLE;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;

import io.systole.kernel.Task;
import io.systole.scheduler.state.Resource;
import java.util.List;

/** Copies the orderings of starts and stops to the migrations that replace them. */
final class MigrationOrderings {

  private final ActionsBuilder actions;

  MigrationOrderings(ActionsBuilder actions) {
    this.actions = actions;
  }

  void add() {
    if (actions.cluster.resources().stream().noneMatch(MigrationOrderings::migrates)) {
      return;
    }
    for (Ordering ordering : List.copyOf(actions.orderings)) {
      Resource first = ordering.first().resource();
      Resource then = ordering.then().resource();
      boolean unrelated =
          first != null
              && then != null
              && first != then
              && !first.isWithin(then)
              && !then.isWithin(first);
      if (unrelated && first != null && then != null && migrates(then)) {
        add(ordering, first, then);
      }
      // If a group's start waits for an action, its members' migrations wait too. Pacemaker
      // differs.
      if (unrelated
          && first != null
          && then != null
          && then.isGroup()
          && ordering.then().task() == Task.START
          && actions.cluster.isForLivePlan()) {
        then.children().stream()
            .filter(MigrationOrderings::migrates)
            .forEach(member -> add(ordering, first, member));
      }
    }
  }

  private static boolean migrates(Resource resource) {
    return resource.isPrimitive() && resource.allowsMigration();
  }

  private void add(Ordering ordering, Resource first, Resource then) {
    int conditional =
        migrates(first) ? Ordering.bits(ORDERED, IF_FIRST_UNMIGRATABLE) : Ordering.bits(ORDERED);
    int plain = Ordering.bits(ORDERED);
    boolean resumes = then.status().partialMigrationTarget() != null;
    if (ordering.first().interval() > 0 || ordering.then().interval() > 0) {
      return;
    }
    Task before = ordering.first().task();
    Task after = ordering.then().task();
    if (before == Task.START && after == Task.START) {
      if (migrates(first)) {
        actions.order(first, Task.MIGRATE_FROM, then, Task.MIGRATE_TO, plain);
      }
      actions.order(first, Task.START, then, Task.MIGRATE_TO, conditional);
    } else if (before == Task.PROMOTE && after == Task.START) {
      actions.order(first, Task.PROMOTE, then, Task.MIGRATE_TO, plain);
    } else if (before.takesDown() && after == Task.STOP) {
      int relations = before == Task.STOP ? conditional : plain;
      // A resource leaves a remote node through the old host of that node's connection. So the
      // connection waits for the stop, even if the resource migrates too. Pacemaker differs.
      if (actions.cluster.isForLivePlan()
          && migrates(first)
          && Ordering.has(ordering.flags(), GUEST_ALLOWED)) {
        relations = Ordering.bits(GUEST_ALLOWED);
      }
      actions.order(first, before, then, Task.MIGRATE_TO, relations);
      if (resumes) {
        actions.order(first, before, then, Task.MIGRATE_FROM, relations);
      }
    }
  }
}
