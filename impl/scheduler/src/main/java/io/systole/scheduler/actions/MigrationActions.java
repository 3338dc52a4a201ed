package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.FIRST_ELSE_THEN;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.UNMIGRATABLE_THEN_BLOCKS;
import static java.util.Objects.requireNonNull;

import io.systole.kernel.Task;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import io.systole.scheduler.state.Role;
import org.jspecify.annotations.Nullable;

/** Moves a resource without stopping it (Pacemaker Explained, "Migrating resources"). */
final class MigrationActions {

  private final ActionsBuilder actions;

  MigrationActions(ActionsBuilder actions) {
    this.actions = actions;
  }

  boolean possible(Resource resource, Node current) {
    ResourceStatus status = resource.status();
    Node next = actions.assignment.node(resource);
    // A migration starts the resource on the target before stopping it on the source. That would
    // deadlock in an ordered clone or a clone with notifications, because there the starts wait for
    // all stops.
    return resource.allowsMigration()
        && !resource.top().notifies()
        && !(resource.top().isClone() && resource.top().ordered())
        && !status.unmigratable()
        && next != null
        && actions.conditions.available(next)
        && actions.assignment.managed(resource)
        && !status.failed()
        // Changed parameters need a restart: a migration would only record them as applied.
        && !(actions.cluster.isForLivePlan() && actions.outdated.containsKey(resource))
        && !(actions.cluster.isForLivePlan() && wouldBeConfused(resource, next))
        && !actions.startPending[resource.index()]
        && actions.conditions.clean(current)
        && actions.nextRole(resource) == Role.STARTED;
  }

  /**
   * Whether a migration would mix up anonymous instances, which differ only by their nodes. If
   * another instance runs on the target, its stop would also end the migrated instance. A cloned
   * group migrates member by member, and its parts on two nodes would be read as two instances.
   */
  private static boolean wouldBeConfused(Resource resource, Node target) {
    return resource.anonymousInstance()
        && (requireNonNull(resource.parent()).isGroup()
            || target.running().stream()
                .anyMatch(
                    one -> one != resource && one.nameOnNodes().equals(resource.nameOnNodes())));
  }

  boolean continues(
      Resource resource, @Nullable Node current, @Nullable Node next, boolean possible) {
    ResourceStatus status = resource.status();
    return possible
        && status.partialMigrationSource() != null
        && current == status.partialMigrationSource()
        && next == status.partialMigrationTarget()
        && status.running().size() == 2;
  }

  @Nullable Node target(Resource resource) {
    Node target = resource.status().partialMigrationTarget();
    Node source = resource.status().partialMigrationSource();
    if (target == null || source == null) {
      return null;
    }
    boolean goesOn =
        possible(resource, source)
            && continues(resource, source, actions.assignment.node(resource), true);
    return goesOn ? target : null;
  }

  /** Cleans up after a migration: the target has taken over, but the source still needs a stop. */
  void abort(Resource resource, Node node) {
    Action stop = actions.action(resource, Task.STOP, node, false);
    stop.shownAlways = true;
    stop.abortsMigration = true;
  }

  void add(Resource resource, Node current) {
    Node next = actions.assignment.node(resource);
    Action start = actions.action(resource, Task.START, next, true);
    Action stop = actions.action(resource, Task.STOP, current, true);
    start.migratable = true;
    stop.migratable = true;
    // No real start runs. The action remains only to mark the end of the migration.
    start.pseudo = true;
    if (target(resource) == null) {
      Action to = migrate(resource, Task.MIGRATE_TO, current, next);
      to.needs = start.needs;
      if (!resource.isConnection()) {
        to.addMeta("record-pending", "true");
      }
      addEndpoints(to, current, next);
      order(resource, Task.MONITOR, Task.MIGRATE_TO, ORDERED);
      order(resource, Task.MIGRATE_TO, Task.MIGRATE_FROM, ORDERED, UNMIGRATABLE_THEN_BLOCKS);
    } else {
      order(resource, Task.MONITOR, Task.MIGRATE_FROM, ORDERED);
    }
    Action from = migrate(resource, Task.MIGRATE_FROM, next, next);
    from.needs = start.needs;
    addEndpoints(from, current, next);
    order(resource, Task.MIGRATE_FROM, Task.STOP, ORDERED, UNMIGRATABLE_THEN_BLOCKS);
    order(
        resource,
        Task.MIGRATE_FROM,
        Task.START,
        ORDERED,
        UNMIGRATABLE_THEN_BLOCKS,
        FIRST_ELSE_THEN);
  }

  private static void addEndpoints(Action action, Node current, @Nullable Node next) {
    action.addMeta("migrate_source", current.name());
    action.addMeta("migrate_target", next == null ? "" : next.name());
  }

  private Action migrate(Resource resource, Task task, @Nullable Node where, @Nullable Node next) {
    Action action = actions.action(resource, task, where, true);
    action.migratable = true;
    if (next == null) {
      action.runnable = false;
    }
    return action;
  }

  private void order(Resource resource, Task first, Task then, OrderingRelation... relations) {
    actions.order(resource, first, resource, then, Ordering.bits(relations));
  }
}
