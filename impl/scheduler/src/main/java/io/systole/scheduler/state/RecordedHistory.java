package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.rules.RuleInput.Agent;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The history of one resource on one node ({@code lrm_resource}), parsed without regard to the rest
 * of the CIB or to the time.
 *
 * @param entries the history's entries, oldest first
 * @param lockedSince when the node was shut down, if the resource is locked to the node; else 0
 * @param contained whether the resource ran in a container
 */
public record RecordedHistory(
    Element xml,
    String name,
    Agent agent,
    ImmutableList<HistoryEntry> entries,
    HistorySinceLastStart span,
    long lockedSince,
    boolean contained) {

  static RecordedHistory of(Element history) {
    List<HistoryEntry> entries = new ArrayList<>(history.children().size());
    for (Element entry : history.children()) {
      if (entry.is("lrm_rsc_op")) {
        entries.add(HistoryEntry.of(entry));
      }
    }
    entries.sort(HistoryEntry::compareAge);
    return new RecordedHistory(
        history,
        history.id(),
        Agent.of(history),
        ImmutableList.copyOf(entries),
        HistorySinceLastStart.of(entries),
        Values.leadingNumber(history.attribute("shutdown-lock", "0")).orElse(0),
        history.has("container"));
  }

  /** Whether the entry is the failure of a monitor that has been cancelled since. */
  public boolean isCancelled(HistoryEntry entry) {
    return entry.isLastFailure()
        && xml.attribute(OperationRecord.CANCELLED_CALL, "")
            .equals(Integer.toString(entry.callId()));
  }

  /**
   * Whether a later result makes the entry obsolete. A recurring monitor's entry is obsolete after
   * a newer result of the same monitor. A failed one-time operation, such as a start, is obsolete
   * after any later one-time operation except a probe.
   */
  public boolean isSuperseded(HistoryEntry entry) {
    Stream<HistoryEntry> later =
        entries.stream()
            .filter(
                one -> one.callId() > entry.callId() && one.status() != OperationRecord.PENDING);
    return entry.intervalMillis() > 0
        ? later.anyMatch(one -> one.key().equals(entry.key()))
        : entry.isLastFailure()
            && later.anyMatch(one -> one.intervalMillis() == 0 && !one.isProbe());
  }
}
