package io.systole.admin.incidents;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.Table;
import com.google.common.collect.TreeRangeSet;
import io.systole.admin.incidents.Incident.Phase;
import io.systole.admin.incidents.Incident.Share;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the phases of an incident, and fills the gaps between them. */
final class IncidentPhaseCollector {

  private final List<Phase> all = new ArrayList<>();

  /** The time ranges in which operations ran, by service and action. */
  private final Table<String, String, RangeSet<Long>> ofServices = HashBasedTable.create();

  private final RangeSet<Long> fencing = TreeRangeSet.create();
  private final RangeSet<Long> busy = TreeRangeSet.create();

  void addDetection(Phase phase) {
    all.add(phase);
  }

  void addFencing(Phase phase) {
    add(phase, fencing);
  }

  void addOperation(String service, Phase phase) {
    add(phase, ofServices.row(service).computeIfAbsent(phase.action(), _ -> TreeRangeSet.create()));
  }

  /** All phases sorted by time, with the idle gaps of each outage added as further phases. */
  ImmutableList<Phase> filling(List<Incident.Outage> outages) {
    RangeSet<Long> waits = TreeRangeSet.create();
    RangeSet<Long> unknown = TreeRangeSet.create();
    long lastEnd = busy.isEmpty() ? Long.MIN_VALUE : busy.span().upperEndpoint();
    for (Incident.Outage outage : outages) {
      long from = outage.since().toEpochMilli();
      if (outage.atMostMillis().isPresent()) {
        unknown.add(span(outage.since(), outage.atMostMillis().getAsLong()));
      } else if (outage.millis().isPresent()) {
        waits.add(span(outage.since(), outage.millis().getAsLong()));
      } else if (outage.state() == Incident.State.STILL_DOWN) {
        waits.add(Range.closedOpen(from, Math.max(from, lastEnd)));
      }
    }
    unknown.removeAll(waits);
    List<Phase> filled = new ArrayList<>(all);
    filled.addAll(gaps(waits, Incident.WAIT));
    filled.addAll(gaps(unknown, Incident.UNKNOWN));
    return ImmutableList.sortedCopyOf(Comparator.comparing(Phase::begin), filled);
  }

  /**
   * Splits an outage's duration by activity. Each moment counts once, for the first match among:
   * this service's operations, fencing, other services' operations, and waiting.
   */
  ImmutableList<Share> shares(String service, Instant since, long millis) {
    RangeSet<Long> rest = TreeRangeSet.create(List.of(span(since, millis)));
    Map<String, RangeSet<Long>> parts = new LinkedHashMap<>(ofServices.row(service));
    parts.put(Incident.FENCE, fencing);
    parts.put(Incident.OTHER_SERVICES, busy);
    parts.put(Incident.WAIT, TreeRangeSet.<Long>create().complement());
    ImmutableList.Builder<Share> shares = ImmutableList.builder();
    parts.forEach((action, times) -> {
      long before = length(rest);
      rest.removeAll(times.subRangeSet(span(since, millis)));
      if (length(rest) < before) {
        shares.add(new Share(action, before - length(rest)));
      }
    });
    return shares.build();
  }

  private void add(Phase phase, RangeSet<Long> kind) {
    all.add(phase);
    kind.add(span(phase.begin(), phase.millis()));
    busy.add(span(phase.begin(), phase.millis()));
  }

  private List<Phase> gaps(RangeSet<Long> times, String action) {
    times.removeAll(busy);
    return times.asRanges().stream()
        .map(gap ->
            new Phase(
                action,
                Optional.empty(),
                "",
                Instant.ofEpochMilli(gap.lowerEndpoint()),
                length(gap),
                Optional.empty(),
                Optional.empty()))
        .toList();
  }

  private static Range<Long> span(Instant begin, long millis) {
    return Range.closedOpen(begin.toEpochMilli(), begin.toEpochMilli() + Math.max(0, millis));
  }

  private static long length(RangeSet<Long> times) {
    return times.asRanges().stream().mapToLong(IncidentPhaseCollector::length).sum();
  }

  private static long length(Range<Long> time) {
    return time.upperEndpoint() - time.lowerEndpoint();
  }
}
