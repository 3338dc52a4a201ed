package io.systole.scheduler.state;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.values.Values;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** One parsed entry of a resource's history on a node: an {@code lrm_rsc_op} element. */
@RecordBuilder
public record HistoryEntry(
    Element xml,
    String id,
    String key,
    String operation,
    long intervalMillis,
    int callId,
    int rc,
    int status,
    int targetRc,
    long changed,
    boolean isLastFailure,
    String digest,
    String restartDigest)
    implements HistoryEntryBuilder.With {

  /** The XML attribute that marks an entry as assumed by a plan, not reported by a node. */
  public static final String PROJECTED = "projected";

  /** Marks a history entry that the plan has made up for a resource that might be active. */
  public static final String POSSIBLY_ACTIVE = "doubt";

  /** On an assumed result, this XML attribute holds the transition key of the running operation. */
  public static final String AWAITED = "awaited";

  /** The transition number for an unreadable key. A valid key can contain -1, so this is -2. */
  private static final long NO_TRANSITION = -2;

  /** Reads an entry. A finished operation without an exit code counts as successful. */
  public static HistoryEntry of(Element xml) {
    OperationRecord entry = new OperationRecord(xml);
    return new HistoryEntry(
        xml,
        xml.id(),
        xml.attribute("operation_key", xml.id()),
        entry.operation(),
        entry.intervalMillis(),
        entry.callId(),
        entry.rc(),
        entry.status(),
        key(xml).map(TransitionKey::targetRc).orElse(-1),
        Values.leadingNumber(xml.attribute("last-rc-change", "")).orElse(-1),
        xml.id().endsWith("_last_failure_0"),
        xml.attribute("op-digest", ""),
        xml.attribute("op-restart-digest", ""));
  }

  private static Optional<TransitionKey> key(Element xml) {
    return TransitionKey.parse(transitionKey(xml));
  }

  private static String transitionKey(Element xml) {
    String key = xml.attribute("transition-key", "");
    if (!key.isEmpty()) {
      return key;
    }
    String magic = xml.attribute("transition-magic", "");
    return magic.substring(magic.indexOf(';') + 1);
  }

  public Task task() {
    return Task.of(operation);
  }

  public boolean isProbe() {
    return task() == Task.MONITOR && intervalMillis == 0;
  }

  /**
   * Whether a probe found the resource unable to run on this node: its software is missing, or a
   * parameter is invalid there.
   */
  public boolean foundUnusable() {
    return isProbe()
        && (rc == OcfResult.INVALID_PARAMETER
            || rc == OcfResult.NOT_INSTALLED
            || status == OperationRecord.NOT_INSTALLED);
  }

  /** Whether the result is a regular state (running, stopped, promoted) and not an error. */
  public boolean isClean() {
    return switch (rc) {
      case OcfResult.OK,
          OcfResult.NOT_RUNNING,
          OcfResult.PROMOTED,
          OcfResult.DEGRADED,
          OcfResult.DEGRADED_PROMOTED ->
          true;
      default -> false;
    };
  }

  String coordinator() {
    return key(xml).map(TransitionKey::coordinator).orElse("");
  }

  /** The epoch in which the DC ordered the operation, if the transition key records it. */
  Optional<Long> epoch() {
    return key(xml).flatMap(TransitionKey::epoch);
  }

  /** The number of the transition that the order belonged to, or {@link #NO_TRANSITION}. */
  long transition() {
    return key(xml).map(TransitionKey::transition).orElse(NO_TRANSITION);
  }

  /** Whether both entries share a transition key, as a pending operation and its result do. */
  boolean isOfSameOrder(HistoryEntry other) {
    String order = transitionKey(xml);
    return !order.isEmpty() && order.equals(transitionKey(other.xml));
  }

  HistoryEntry with(int newStatus) {
    if (newStatus == status) {
      return this;
    }
    return withStatus(newStatus);
  }

  /**
   * Compares two entries of one resource by age: negative if {@code a} is older. Results are sorted
   * by call number. A pending operation has no call number, so its transition decides.
   */
  public static int compareAge(HistoryEntry a, HistoryEntry b) {
    if (a.id.equals(b.id)) {
      return 0;
    }
    if (a.callId >= 0 && a.callId == b.callId) {
      // A host without the connection to a remote node numbers a refused call itself, so the next
      // call there can have the same number. The failure is then the older entry.
      boolean replaced = a.intervalMillis == 0 && b.intervalMillis == 0 && !a.isOfSameOrder(b);
      return replaced && a.isLastFailure != b.isLastFailure
          ? Boolean.compare(b.isLastFailure, a.isLastFailure)
          : Long.compare(a.changed, b.changed);
    }
    if (a.callId >= 0 && b.callId >= 0) {
      return Integer.compare(a.callId, b.callId);
    }
    if (!a.coordinator().equals(b.coordinator()) || a.transition() == b.transition()) {
      return b.callId == -1 ? -1 : 1;
    }
    if (b.transition() == -1 || a.transition() == -1) {
      return b.transition() == -1 ? -1 : 1;
    }
    return Long.compare(a.transition(), b.transition());
  }

  static Optional<HistoryEntry> lastCall(List<HistoryEntry> entries) {
    return entries.stream()
        .filter(entry -> entry.intervalMillis() == 0)
        .max(Comparator.comparingInt(HistoryEntry::callId));
  }

  /** An id for the agent call. It stays the same when the real result replaces an assumed one. */
  public String call() {
    String key = xml().attribute("transition-key", Integer.toString(callId()));
    return xml().attribute(AWAITED, key + xml().attribute(PROJECTED, ""));
  }
}
