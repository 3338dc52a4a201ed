package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.OcfResult;
import java.util.List;

/**
 * The part of a history that belongs to the resource's current period of activity.
 *
 * @param start the index of the last start, or of an entry that implies a start; else -1
 * @param stop the index of the last successful stop, or -1
 * @param recurring the recurring operations that come after both of these entries
 */
public record HistorySinceLastStart(int start, int stop, ImmutableList<HistoryEntry> recurring) {

  static HistorySinceLastStart of(List<HistoryEntry> entries) {
    int start = -1;
    int promoted = -1;
    int monitored = -1;
    int stop = -1;
    for (int i = 0; i < entries.size(); i++) {
      HistoryEntry entry = entries.get(i);
      switch (entry.task()) {
        case STOP -> stop = entry.status() == OperationRecord.DONE ? i : stop;
        case START, MIGRATE_FROM -> start = i;
        case PROMOTE -> promoted = i;
        // While a demotion is still running, its entry is only assumed and has no parameters. Use
        // the promotion's entry then, so the scheduler can still detect changed parameters.
        case DEMOTE ->
            promoted = promoted >= 0 && entry.xml().has(HistoryEntry.PROJECTED) ? promoted : i;
        case MONITOR -> {
          if (monitored <= stop
              && (entry.rc() == OcfResult.OK || entry.rc() == OcfResult.PROMOTED)) {
            monitored = i;
          }
        }
        default -> {
          // Other tasks do not change whether the resource is active.
        }
      }
    }
    if (start == -1) {
      start = promoted != -1 ? promoted : monitored;
    }
    return new HistorySinceLastStart(
        start, stop, recurringFrom(Math.max(start, stop + 1), entries));
  }

  private static ImmutableList<HistoryEntry> recurringFrom(int first, List<HistoryEntry> entries) {
    ImmutableList.Builder<HistoryEntry> found = ImmutableList.builder();
    for (HistoryEntry entry : entries.subList(first, entries.size())) {
      if (entry.intervalMillis() > 0 && entry.status() != OperationRecord.PENDING) {
        found.add(entry);
      }
    }
    return found.build();
  }
}
