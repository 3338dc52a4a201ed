package io.systole.scheduler.state;

import io.systole.cib.history.ObservedRole;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a node's history, resource by resource, oldest entry first. */
final class HistoryReader {

  private final ClusterReader cluster;
  private final ResourceReader resources;
  private final HistoryToResourceMatcher owners;
  private final OperationResultEvaluator results;
  private final ResourceStateFromHistory activity;
  private final ShutdownLocks locks;
  private final ProbeOnlyHistories absences;
  private final Map<Node, NodeHistories> byNode = new LinkedHashMap<>();

  HistoryReader(ClusterReader cluster) {
    this.cluster = cluster;
    this.absences = cluster.absences;
    this.resources = new ResourceReader(cluster);
    this.owners = new HistoryToResourceMatcher(cluster, resources);
    this.activity = new ResourceStateFromHistory(cluster);
    this.locks = new ShutdownLocks(cluster);
    this.results = new OperationResultEvaluator(cluster, activity);
  }

  void read(Node node, @Nullable Element state) {
    node.historyRead = true;
    if (state == null) {
      return;
    }
    NodeHistories histories = cluster.histories.of(state);
    byNode.put(node, histories);
    boolean failures = cluster.failures.anyOn(node);
    List<RecordedHistory> contained = new ArrayList<>();
    for (int i = 0; i < histories.size(); i++) {
      int absence = histories.absence(i);
      if (absence == NodeHistories.EVENTFUL || !absences.passOver(absence, node, failures)) {
        RecordedHistory history = histories.get(i);
        readResource(node, history, absence);
        if (history.contained()) {
          contained.add(history);
        }
      }
    }
    contained.forEach(this::linkRemovedGuest);
  }

  void conclude() {
    absences.conclude(byNode);
  }

  /** Links a deleted resource to its container. Call it after the node's histories are read. */
  private void linkRemovedGuest(RecordedHistory history) {
    Resource resource = cluster.resourcesById.get(history.name());
    if (resource != null && resource.orphan) {
      resources.putInto(resource, history.xml().attribute("container", ""));
    }
  }

  private void readResource(Node node, RecordedHistory history, int absence) {
    List<HistoryEntry> entries = history.entries();
    if (entries.isEmpty() && history.xml().has(ObservedRole.CLAIM)) {
      node.claimed.add(history.name());
      if (!owners.knows(history.name())) {
        Resource _ = resources.addOrphan(history.xml());
      }
      return;
    }
    Resource resource = owners.find(node, history.name());
    if (resource == null) {
      if (entries.isEmpty()) {
        return;
      }
      resource = resources.addOrphan(history.xml());
    }
    if (!resource.id.equals(history.name())) {
      resource.status.historyName = history.name();
    }
    locks.read(resource, node, history.lockedSince());
    ResourceStatus status = resource.status;
    Role before = status.role;
    status.role = Role.UNKNOWN;
    OperationResultEvaluator.Outcome outcome =
        new OperationResultEvaluator.Outcome(resource, node, entries);
    for (HistoryEntry entry : entries) {
      results.read(outcome, entry);
    }
    List<HistoryEntry> recurring = node.online ? history.span().recurring() : List.of();
    status.histories.put(node, new ResourceStatus.History(history, recurring));
    activity.conclude(resource, node, outcome.onFail);
    limitRole(resource);
    if (before.compareTo(status.role) > 0) {
      status.role = before;
    }
    absences.changed(resource);
    if (absence != NodeHistories.EVENTFUL) {
      absences.read(absence, resource, history);
    }
  }

  /** Applies {@code target-role} as an upper limit for the resource's next role. */
  private static void limitRole(Resource resource) {
    Optional<Role> target = ResourceReader.targetRole(resource);
    ResourceStatus status = resource.status;
    if (target.isPresent()
        && (status.nextRole == Role.UNKNOWN || target.get().compareTo(status.nextRole) < 0)) {
      status.nextRole = target.get();
    }
  }
}
