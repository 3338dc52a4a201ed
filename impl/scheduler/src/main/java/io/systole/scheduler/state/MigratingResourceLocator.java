package io.systole.scheduler.state;

import io.systole.cib.NodeState;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.values.Score;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the location of a resource whose migration has begun. */
final class MigratingResourceLocator {

  private final ClusterReader cluster;
  private final ResourceStateFromHistory activity;

  MigratingResourceLocator(ClusterReader cluster, ResourceStateFromHistory activity) {
    this.cluster = cluster;
    this.activity = activity;
  }

  /**
   * Handles a {@code migrate_to} that succeeded on the source.
   *
   * @param failedHandover tests whether a connection's {@code migrate_from} failed to connect
   */
  void sent(
      OperationResultEvaluator.Outcome outcome,
      HistoryEntry to,
      Predicate<HistoryEntry> failedHandover) {
    Node source = node(to, "migrate_source");
    Node target = node(to, "migrate_target");
    if (source == null || target == null) {
      return;
    }
    Resource resource = outcome.resource;
    boolean sourceNewer = actedSince(resource, source, to);
    HistoryEntry from = received(resource, target, source);
    if (from != null && sourceNewer) {
      return;
    }
    boolean targetNewer = changedSince(resource, target, from == null ? to : from);
    if (sourceNewer && targetNewer) {
      return;
    }
    boolean arrived =
        from != null && from.rc() == OcfResult.OK && from.status() == OperationRecord.DONE;
    if (arrived || (from != null && failedHandover.test(from))) {
      outcome.role(Role.STOPPED);
      resource.status.addDanglingMigration(outcome.node);
      return;
    }
    outcome.role(Role.STARTED);
    boolean onTarget = !targetNewer && target.online;
    if (from != null && from.status() != OperationRecord.PENDING) {
      if (onTarget) {
        activity.addRunning(resource, target, true);
      } else {
        mustRecover(resource);
      }
      return;
    }
    if (target.online && unknown(resource, target)) {
      return;
    }
    if (onTarget) {
      activity.addRunning(resource, target, false);
      if (source.online) {
        resource.status.partialMigrationTarget = target;
        resource.status.partialMigrationSource = source;
      }
    } else if (!sourceNewer) {
      mustRecover(resource);
    }
  }

  private static void mustRecover(Resource resource) {
    resource.status.failed = true;
    resource.status.stopFirst = true;
    resource.status.unmigratable = true;
  }

  /** {@code migrate_to} failed: the resource may be on either node. */
  void notSent(OperationResultEvaluator.Outcome outcome, HistoryEntry to) {
    Node source = node(to, "migrate_source");
    Node target = node(to, "migrate_target");
    if (source == null || target == null) {
      return;
    }
    outcome.role(Role.STARTED);
    if (!changedSince(outcome.resource, target, to)) {
      // The resource may have reached the target, so count it as running there. If the target has
      // no history for the resource, wait for a probe instead.
      if (target.online && !unknown(outcome.resource, target)) {
        activity.addRunning(outcome.resource, target, false);
      }
    } else if (!(cluster.cib.has(ClusterState.FOR_LIVE_PLAN)
        ? changedSince(outcome.resource, source, to)
        : actedSince(outcome.resource, source, to))) {
      outcome.resource.status.addDanglingMigration(outcome.node);
    }
  }

  /** {@code migrate_from} failed: the resource may still be on the source. */
  void notReceived(OperationResultEvaluator.Outcome outcome, HistoryEntry from) {
    Node source = node(from, "migrate_source");
    if (source == null) {
      return;
    }
    outcome.role(Role.STARTED);
    // Count the resource as running on the source. If the source has no history for the resource,
    // as after a restart or clean-up, wait for a probe instead.
    if (source.online
        && !unknown(outcome.resource, source)
        && !changedSince(outcome.resource, source, from)) {
      activity.addRunning(outcome.resource, source, true);
    }
  }

  /**
   * Handles a connection whose migration failed because the new host could not connect. The remote
   * node may be healthy, so the connection counts as stopped, not as failed. The plan starts the
   * connection on the old host again. The remote node is fenced only if that start fails too.
   */
  void notHandedOver(OperationResultEvaluator.Outcome outcome, HistoryEntry from) {
    Resource connection = outcome.resource;
    outcome.role(Role.STOPPED);
    if (!actedSince(connection, outcome.node, from)) {
      connection.status.addDanglingMigration(outcome.node);
    }
    cluster.bans.add(
        new ScoreChangeFromHistory(
            connection, outcome.node, -Score.INFINITY, "it could not connect from there"));
    Node source = node(from, "migrate_source");
    if (source != null && source.online && !wentOnSince(connection, from)) {
      cluster.bans.add(
          new ScoreChangeFromHistory(
              connection, source, Score.INFINITY, "it could not move away from there"));
    }
  }

  private boolean wentOnSince(Resource connection, HistoryEntry since) {
    return cluster.nodesByName.values().stream()
        .anyMatch(node ->
            entries(connection, node).stream()
                .anyMatch(e ->
                    e.task() != Task.STOP
                        && e.task() != Task.MONITOR
                        && !e.isOfSameOrder(since)
                        && newer(e, since, node)));
  }

  private @Nullable Node node(HistoryEntry entry, String attribute) {
    return cluster.node(entry.xml().attribute(attribute, ""));
  }

  private List<HistoryEntry> entries(Resource resource, Node node) {
    List<HistoryEntry> entries = new ArrayList<>();
    for (Element state : cluster.status.children(NodeState.TAG)) {
      if (!state.id().equals(node.id)) {
        continue;
      }
      state.at("lrm", "lrm_resources").stream()
          .flatMap(all -> all.children("lrm_resource").stream())
          .filter(r -> r.id().equals(resource.id))
          .flatMap(r -> r.children("lrm_rsc_op").stream())
          .map(HistoryEntry::of)
          .forEach(entries::add);
    }
    return entries;
  }

  private boolean unknown(Resource resource, Node node) {
    return entries(resource, node).stream().allMatch(e -> e.rc() == OcfResult.PENDING);
  }

  private @Nullable HistoryEntry received(Resource resource, Node target, Node source) {
    for (HistoryEntry entry : entries(resource, target)) {
      if (entry.task() == Task.MIGRATE_FROM
          && entry.xml().attribute("migrate_source", "").equals(source.name)) {
        return entry;
      }
    }
    return null;
  }

  private boolean actedSince(Resource resource, Node node, HistoryEntry since) {
    return entries(resource, node).stream()
        .anyMatch(e -> e.task() != Task.MONITOR && newer(e, since, node));
  }

  /** Whether a later result on the node supersedes the migration. */
  private boolean changedSince(Resource resource, Node node, HistoryEntry since) {
    return entries(resource, node).stream()
        .anyMatch(e ->
            newer(e, since, node)
                && (e.task() != Task.MONITOR
                    || (e.rc() == OcfResult.NOT_RUNNING && e.status() == OperationRecord.DONE)));
  }

  private static boolean newer(HistoryEntry entry, HistoryEntry since, Node node) {
    return NodeName.same(since.xml().attribute("on_node", ""), node.name)
        ? HistoryEntry.compareAge(entry, since) > 0
        : ResultChronology.follows(entry, since);
  }
}
