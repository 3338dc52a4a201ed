package io.systole.scheduler.state;

import io.systole.cib.history.OperationRecord;
import io.systole.kernel.Task;
import java.util.function.BooleanSupplier;

/** Decides whether a result is so old that it no longer counts as a failure. */
final class FailureExpiry {

  private final ClusterReader cluster;
  private final ParameterChangeCheck digests;

  enum Age {
    CURRENT,
    /** The entry has expired, but still counts until its resource has been recovered. */
    OVERDUE,
    EXPIRED
  }

  FailureExpiry(ClusterReader cluster) {
    this.cluster = cluster;
    this.digests = new ParameterChangeCheck(cluster);
  }

  /**
   * Returns the age of the entry. Also records any fail count that has to be cleared.
   *
   * @param unrecovered whether a failure in this history still needs recovery. In that case a live
   *     plan lets no entry expire. Clearing the fail count would cancel the recovery
   */
  Age age(Resource resource, Node node, HistoryEntry entry, BooleanSupplier unrecovered) {
    if (entry.status() == OperationRecord.NOT_INSTALLED) {
      return Age.CURRENT;
    }
    FailureHistory failures = cluster.failures;
    long timeout = failures.timeoutSeconds(resource);
    boolean expired = false;
    boolean overdue = false;
    int counting = 0;
    if (timeout > 0 && entry.changed() >= 0) {
      expired = failures.age(node, entry.changed()) >= timeout && !awaitsFencing(resource, entry);
      counting = failures.effective(resource, node, entry);
      if (expired && cluster.cib.has(ClusterState.FOR_LIVE_PLAN) && unrecovered.getAsBoolean()) {
        expired = false;
        resource.status.expiresAfterRecovery = true;
        cluster.recheckAt(cluster.now + timeout);
        overdue = counting == 0;
      }
      if (counting > 0) {
        cluster.recheckAt(failures.lastByOwnClock(resource, node) + timeout + 1);
      }
    }
    String clear = "";
    if (expired && failures.total(resource, node, entry) > 0) {
      if (counting == 0) {
        clear = "it expired";
      } else {
        expired = false;
      }
    } else if (expired && entry.isLastFailure() && resource.reconnectMillis > 0) {
      clear = "reconnect interval is set";
    }
    if (!expired && entry.isLastFailure() && parametersChanged(resource, node, entry)) {
      clear = "resource parameters have changed";
    }
    if (!clear.isEmpty()) {
      cluster.clearedFailCounts.putIfAbsent(
          resource.id + " " + node.id, new ClusterState.FailCount(resource, node, clear));
    }
    if (overdue) {
      return Age.OVERDUE;
    }
    return expired && !(entry.isProbe() && entry.isClean()) ? Age.EXPIRED : Age.CURRENT;
  }

  /** Whether a connection's failure has to be kept until its remote node has been fenced. */
  private boolean awaitsFencing(Resource resource, HistoryEntry entry) {
    Node remote = cluster.nodesByName.get(resource.id);
    return resource.reconnectMillis > 0
        && cluster.options.fencing()
        && entry.task() == Task.MONITOR
        && entry.intervalMillis() > 0
        && remote != null
        && !remote.remoteWasFenced;
  }

  private boolean parametersChanged(Resource resource, Node node, HistoryEntry entry) {
    boolean tells = entry.task() == Task.START || entry.task() == Task.MONITOR;
    if (tells && ContainerHost.awaited(Parameters.of(cluster.sets, cluster.now, resource, node))) {
      cluster.unresolvedFailures.add(new ClusterState.UnresolvedFailure(resource, node, entry));
      return false;
    }
    return tells
        && ParameterChangeCheck.known(entry)
        && digests.compare(resource, node, entry) != ParameterChangeCheck.Change.SAME;
  }
}
