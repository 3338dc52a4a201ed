package io.systole.scheduler.underway;

import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Brings the histories that old versions of Pacemaker wrote into the form that executors write. */
final class RecordedStatus {
  private RecordedStatus() {}

  static Element of(Element cib) {
    ClusterState cluster = ClusterState.read(cib, PlayedCluster.NOW, Origin.LIVE);
    return ResourceHistoryElements.changed(
        cib,
        "status",
        status ->
            status.withChildren(
                status.children().stream().map(one -> state(one, cluster)).toList()));
  }

  private static Element state(Element state, ClusterState cluster) {
    return state.child("lrm").isEmpty()
        ? state
        : ResourceHistoryElements.changed(
            state,
            "lrm",
            lrm ->
                ResourceHistoryElements.changed(
                    lrm, "lrm_resources", all -> histories(all, cluster)));
  }

  /** A node has one history for all instances of an anonymous clone. */
  private static Element histories(Element all, ClusterState cluster) {
    Map<String, Element> byName = new LinkedHashMap<>();
    for (Element history : all.children()) {
      String plain = LedgerNameResolver.withoutNumber(history.id());
      Resource instance = cluster.resource(plain + ":0");
      String name = instance != null && instance.anonymousInstance() ? plain : history.id();
      byName.merge(
          name, entries(history.with("id", name)), (one, other) -> isActive(one) ? one : other);
    }
    return all.withChildren(byName.values());
  }

  private static boolean isActive(Element history) {
    return OperationRecord.in(history).stream()
        .max(Comparator.comparingInt(OperationRecord::callId))
        .filter(last ->
            !(last.operation().equals("stop")
                ? last.rc() == 0
                : last.rc() == 7 && last.intervalMillis() == 0))
        .isPresent();
  }

  /**
   * A pending operation has no entry in the ledger, and the last failure has an entry of its own.
   */
  private static Element entries(Element history) {
    List<OperationRecord> ended =
        OperationRecord.in(history).stream().filter(one -> !one.isPending()).toList();
    Element known = history.withChildren(withoutNotifications(ended));
    Optional<OperationRecord> failure =
        ended.stream()
            .filter(one -> one.key().isPresent() && !one.isAsExpected())
            .max(Comparator.comparingInt(OperationRecord::callId));
    return ended.stream().anyMatch(one -> one.element().id().endsWith("_last_failure_0"))
        ? known
        : failure
            .map(one -> known.plus(one.element().with("id", history.id() + "_last_failure_0")))
            .orElse(known);
  }

  /** Old versions have recorded a notification in the place of the start. */
  private static List<Element> withoutNotifications(List<OperationRecord> entries) {
    List<Element> kept = new ArrayList<>();
    boolean shown =
        entries.stream()
            .anyMatch(one -> one.intervalMillis() == 0 && !one.operation().equals("notify"));
    for (OperationRecord entry : entries) {
      if (!entry.operation().equals("notify")) {
        kept.add(entry.element());
      } else if (!shown) {
        kept.add(entry.element().with("operation", "start").without("op-digest"));
        shown = true;
      }
    }
    return kept;
  }
}
