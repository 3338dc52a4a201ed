package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.IF_ON_SAME_NODE;
import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.THEN_CANCELS_FIRST;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.values.Values;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.HistorySinceLastStart;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.NodeAvailability;
import io.systole.scheduler.state.Operation;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.ParameterChangeCheck;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Compares what the nodes ran with what is configured now. */
final class ConfigurationChangeDetector {

  private final ActionsBuilder actions;
  private final ParameterChangeCheck digests;
  private final OperationOptionResolver metas;
  private final Unfencing unfencing;
  private final List<Action> reloads = new ArrayList<>();

  ConfigurationChangeDetector(ActionsBuilder actions) {
    this.actions = actions;
    this.digests = new ParameterChangeCheck(actions.cluster, actions.assignment::node);
    this.metas = new OperationOptionResolver(actions.cluster);
    this.unfencing = new Unfencing(actions);
  }

  void add() {
    for (ClusterState.FailCount count : actions.cluster.clearedFailCounts()) {
      clearFailCount(count.resource(), count.node(), count.reason());
    }
    checkUnresolvedFailures();
    noteRequired();
    for (Resource resource : actions.cluster.topLevel()) {
      if (resource.orphan()) {
        clearFailCounts(resource);
      }
    }
    for (ClusterState.Whereabouts old : actions.cluster.clearedHistories()) {
      Action delete = actions.action(old.resource(), Task.DELETE_HISTORY, old.node(), false);
      // Deleting an obsolete history affects nothing that runs, so a failure is ignored.
      delete.addMeta("on-fail", "ignore");
    }
    // Skip unavailable nodes: their histories may be out of date.
    NodeAvailability present = NodeAvailability.of(actions.cluster.nodes());
    for (Resource owner : actions.cluster.resources()) {
      for (Map.Entry<Node, ResourceStatus.History> entry : byNode(owner.status().histories())) {
        Node node = entry.getKey();
        if (node.configured()
            && (node.maintenance() || present.available(node) || mayMigrateFrom(owner, node))) {
          check(owner, node, entry.getValue());
          checkNamesakes(owner, node, entry.getValue());
        }
      }
    }
  }

  /** Whether the resource might migrate away. Then a parameter change must be noticed first. */
  private boolean mayMigrateFrom(Resource resource, Node node) {
    return actions.cluster.isForLivePlan()
        && resource.allowsMigration()
        && resource.status().running().contains(node)
        && actions.conditions.clean(node);
  }

  /** Makes a demotion use the old parameters if it is part of a restart for new parameters. */
  void markOutdatedDemotions() {
    actions.outdated.forEach((resource, node) ->
        actions.table.of(resource, Task.DEMOTE, 0).stream()
            .filter(demote -> demote.node == node)
            .forEach(demote -> demote.addMeta(LedgerXmlNames.AS_STARTED, "true")));
  }

  /**
   * Enforces the sequence demote, reload, promote. A history keeps only the last call, so another
   * sequence would mislead the next plan. A promotion records the new parameters, so a pending
   * reload would seem done. A reload records a success in the present role, which would hide a
   * pending demotion.
   */
  void orderReloads() {
    for (Action reload : reloads) {
      Resource resource = requireNonNull(reload.resource);
      for (Action demote : actions.table.of(resource, Task.DEMOTE, 0)) {
        if (demote.node == reload.node) {
          demote.addMeta(LedgerXmlNames.AS_STARTED, "true");
          actions.order(Ordering.End.only(demote), Ordering.End.only(reload), ORDERED);
        }
      }
      actions.order(Ordering.End.only(reload), Ordering.End.of(resource, Task.PROMOTE), ORDERED);
    }
  }

  private static <T> List<Map.Entry<Node, T>> byNode(Map<Node, T> values) {
    return ImmutableList.sortedCopyOf(
        Comparator.comparingInt(entry -> entry.getKey().index()), values.entrySet());
  }

  /**
   * Deletes an anonymous instance's history if the agent has changed. A history stored as {@code
   * web:1} may now belong to {@code web:0}. This method adds the deletion under the stored name.
   */
  private void checkNamesakes(Resource owner, Node node, ResourceStatus.History history) {
    if (!owner.anonymousInstance()) {
      return;
    }
    Resource namesake = actions.cluster.resource(history.name());
    if (namesake == null || namesake == owner || namesake.orphan()) {
      return;
    }
    if (!namesake.status().running().contains(node)
        && !namesake.agent().equals(history.recorded().agent())) {
      HistoryDeletion.add(actions, namesake, node, false);
    }
  }

  /** Adds the required stops and demotions, and an optional action for each running monitor. */
  private void noteRequired() {
    for (Resource resource : actions.cluster.resources()) {
      ResourceStatus status = resource.status();
      status.histories().forEach((node, history) -> noteRecurring(resource, node, history));
      for (Node node : status.mustStopOn()) {
        // A failure inside a container keeps requiring the container's stop. If the recovery has
        // already restarted the container, make the stop optional to avoid a second restart.
        actions.action(
            resource, Task.STOP, node, actions.preferences.duties().hasStarted(resource));
      }
      for (Node node : status.mayStopOn()) {
        actions.action(resource, Task.STOP, node, true);
      }
      for (Node node : status.mustDemoteOn()) {
        actions.action(resource, Task.DEMOTE, node, false);
      }
    }
  }

  private void noteRecurring(Resource resource, Node node, ResourceStatus.History history) {
    for (HistoryEntry entry : history.recurring()) {
      if (isPast(history, entry)) {
        continue;
      }
      Action action =
          actions.action(
              Action.Name.of(resource, entry.operation(), entry.intervalMillis()), node, true);
      // When a remote node reconnects, the plan starts all monitors on that node again. Skip the
      // monitor of a resource that is to stop, because that monitor would fail.
      action.runnable &= !resource.orphan() && actions.assignment.node(resource) != null;
      action.reschedule |= resource.status().isExpiredMonitor(node, entry.id());
    }
  }

  private boolean isPast(ResourceStatus.History history, HistoryEntry entry) {
    return history.recorded().isCancelled(entry)
        || (actions.cluster.isForLivePlan() && history.recorded().isSuperseded(entry));
  }

  /**
   * Clears the fail counts of resources whose parameters have changed. Handles only parameters that
   * depend on where a container runs, since those can't be compared before the assignment.
   */
  private void checkUnresolvedFailures() {
    for (ClusterState.UnresolvedFailure failure : actions.cluster.unresolvedFailures()) {
      ParameterChangeCheck.Change change =
          digests.compare(failure.resource(), failure.node(), failure.entry());
      if (change != ParameterChangeCheck.Change.SAME) {
        clearFailCount(failure.resource(), failure.node(), "resource parameters have changed");
      }
    }
  }

  private void clearFailCounts(Resource removed) {
    for (Node node : actions.cluster.nodes()) {
      if (actions.cluster.failCounts().effective(removed, node) > 0) {
        clearFailCount(removed, node, "it is orphaned");
        actions.order(removed, Task.CLEAR_FAIL_COUNT, removed, Task.STOP, Ordering.bits(ORDERED));
      }
    }
  }

  private void clearFailCount(Resource resource, Node node, String reason) {
    Action clear = actions.action(resource, Task.CLEAR_FAIL_COUNT, node, false);
    clear.addMeta("op_no_wait", "true");
    clear.reason = new ActionReason.Described(reason);
  }

  private void check(Resource resource, Node node, ResourceStatus.History history) {
    if (resource.orphan()) {
      if (!resource.anonymousInstance()) {
        HistoryDeletion.add(actions, resource, node, false);
      }
      return;
    }
    if (actions.preferences.duties().owesCleanup(resource, node)
        && actions.cluster.failCounts().effective(resource, node) != 0) {
      clearFailCount(resource, node, "action definition changed");
    }
    boolean active = resource.status().running().contains(node);
    boolean sameAgent = resource.agent().equals(history.recorded().agent());
    if (!sameAgent) {
      if (active) {
        actions.action(resource, Task.STOP, node, false);
        actions.startPending[resource.index()] = true;
      }
      unfencing.deviceChanged(resource, node, Unfencing.DEFINITION_CHANGED);
      HistoryDeletion.add(actions, resource, node, false);
    }
    if (active && (sameAgent || inMaintenance(resource, node))) {
      checkEntries(resource, node, history);
    }
  }

  private static boolean inMaintenance(Resource resource, Node node) {
    return resource.status().maintenance() || node.maintenance();
  }

  private void checkEntries(Resource resource, Node node, ResourceStatus.History history) {
    List<HistoryEntry> entries = history.entries();
    HistorySinceLastStart span = history.recorded().span();
    if (span.start() < span.stop()) {
      return;
    }
    for (int i = Math.max(0, span.start()); i < entries.size(); i++) {
      HistoryEntry entry = entries.get(i);
      boolean recurring = entry.intervalMillis() > 0;
      boolean past = isPast(history, entry);
      if (recurring && (inMaintenance(resource, node) || isPaused(resource, entry))) {
        if (!past) {
          cancel(resource, node, entry);
        }
      } else if (recurring || defines(entry.task())) {
        boolean changed =
            past
                ? isGone(resource, entry)
                    || digests.compare(resource, node, entry) != ParameterChangeCheck.Change.SAME
                : checkDefinition(resource, node, entry);
        if (changed
            && actions.cluster.failCounts().effective(resource, node) != 0
            && !failsAsDefined(resource, node, history)) {
          clearFailCount(resource, node, "action definition changed");
        }
      }
    }
  }

  private boolean isPaused(Resource resource, HistoryEntry entry) {
    Operation operation =
        OperationOptionResolver.find(resource, entry.operation(), entry.intervalMillis(), false);
    return operation != null && metas.isPaused(resource, operation);
  }

  /** Whether {@code max-fail-ignore} has changed since this recurring operation was started. */
  private boolean toleratesOther(Resource resource, HistoryEntry entry) {
    String recorded = entry.xml().attribute(OperationRecord.TOLERATED, "");
    return !recorded.isEmpty()
        && !entry.isLastFailure()
        && Values.integer(recorded, 0)
            != metas.policy(resource, entry.operation(), entry.intervalMillis()).tolerated();
  }

  /**
   * Whether a monitor has failed, and is still configured the same way. A configuration change
   * normally clears the fail count. That is pointless here, since the monitor would fail again.
   */
  private boolean failsAsDefined(Resource resource, Node node, ResourceStatus.History history) {
    return actions.cluster.isForLivePlan()
        && history.entries().stream()
            .filter(entry -> entry.isLastFailure() && entry.intervalMillis() > 0)
            .anyMatch(entry ->
                !isGone(resource, entry)
                    && digests.compare(resource, node, entry) == ParameterChangeCheck.Change.SAME);
  }

  private boolean defines(Task task) {
    return switch (task) {
      case MONITOR, START, PROMOTE, MIGRATE_FROM -> true;
      case DEMOTE -> actions.cluster.isForLivePlan();
      default -> false;
    };
  }

  private void cancel(Resource resource, Node node, HistoryEntry entry) {
    if (actions.cluster.isForLivePlan() && !node.isMember() && !node.online()) {
      return; // The node's monitors have ended with its connection.
    }
    Action cancel =
        CancelRecurringAction.add(
            actions, resource, entry.operation(), entry.intervalMillis(), node);
    // A resource without a node is stopped, which ends its monitors anyway.
    cancel.runnable &= actions.assignment.node(resource) != null;
    cancel.addMeta("call_id", Integer.toString(entry.callId()));
    actions.order(Ordering.End.of(resource, Task.STOP), Ordering.End.of(cancel), ORDERED);
    if (actions.cluster.isForLivePlan()) {
      // Cancel first: clearing the fail count erases the monitor's history entries, so a new plan
      // would not know that the monitor still runs.
      actions.order(
          Ordering.End.only(cancel),
          Ordering.End.of(resource, Task.CLEAR_FAIL_COUNT),
          ORDERED,
          IF_ON_SAME_NODE);
    }
  }

  private static boolean isGone(Resource resource, HistoryEntry entry) {
    return entry.intervalMillis() > 0
        && OperationOptionResolver.find(resource, entry.operation(), entry.intervalMillis(), false)
            == null;
  }

  /** Whether the operation's definition has changed since it ran. Adds the resulting actions. */
  private boolean checkDefinition(Resource resource, Node node, HistoryEntry entry) {
    boolean recurring = entry.intervalMillis() > 0;
    if (isGone(resource, entry)) {
      if (actions.cluster.options().is(ClusterOption.CANCEL_REMOVED_ACTIONS)) {
        cancel(resource, node, entry);
      }
      return true;
    }
    switch (digests.compareOpenly(resource, node, entry)) {
      case SAME -> {
        if (toleratesOther(resource, entry)) {
          actions.action(name(resource, entry), node, true).reschedule = true;
        }
        return false;
      }
      case RESCHEDULED -> actions.action(name(resource, entry), node, true).reschedule = true;
      case RELOADABLE -> {
        unfencing.deviceChanged(resource);
        reload(resource, node);
      }
      case RESTART -> {
        if (!recurring) {
          actions.outdated.put(resource, node);
        } else if (actions.cluster.isForLivePlan() && node != actions.assignment.node(resource)) {
          // The resource is moving away, so don't restart its monitor. The outdated history entry
          // would stay on this node, and every later plan would restart the monitor again.
          return true;
        }
        actions.action(name(resource, entry), null, false).reason =
            ActionReason.Simple.DEFINITION_CHANGED;
        unfencing.deviceChanged(resource, node, Unfencing.PARAMETERS_CHANGED);
      }
    }
    return true;
  }

  private static Action.Name name(Resource resource, HistoryEntry entry) {
    return Action.Name.of(
        resource,
        entry.intervalMillis() > 0 ? entry.operation() : Task.START.word(),
        entry.intervalMillis());
  }

  private void reload(Resource resource, Node node) {
    ResourceStatus status = resource.status();
    // Skip the reload if a failure restarts the resource anyway. Pacemaker skips it after any
    // failure, but a live plan still reloads if the failure leads only to a demotion.
    boolean restarts = actions.cluster.isForLivePlan() ? status.stopFirst() : status.failed();
    if (!actions.assignment.managed(resource) || restarts) {
      return;
    }
    if (actions.startPending[resource.index()]) {
      actions.action(resource, Task.STOP, node, false);
      return;
    }
    Action reload = actions.action(resource, Task.RELOAD_AGENT, node, false);
    reload.reason = ActionReason.Simple.DEFINITION_CHANGED;
    Ordering.End first = Ordering.End.only(reload);
    if (actions.cluster.isForLivePlan()
        && node != actions.assignment.node(resource)
        && new MigrationActions(actions).possible(resource, node)) {
      // Reload before the migration, which would carry the old parameters to the target.
      actions.order(first, Ordering.End.of(resource, Task.MIGRATE_TO), ORDERED);
      actions.order(first, Ordering.End.of(resource, Task.STOP), ORDERED);
    } else {
      actions.order(first, Ordering.End.of(resource, Task.STOP), ORDERED, THEN_CANCELS_FIRST);
    }
    if (actions.cluster.isForLivePlan()) {
      reloads.add(reload);
    } else {
      actions.order(first, Ordering.End.of(resource, Task.DEMOTE), ORDERED, THEN_CANCELS_FIRST);
    }
  }
}
