package io.systole.conformance.run;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Promise 5: a finished fencing stays finished, and every client receives the same result. */
final class FencingResultCheck implements CheckOfClusterTraces {
  private static final int PROMISE = 5;

  private final Findings findings;
  private final Map<TraceValue, Decision> decisions = new HashMap<>();

  /** For each fencer and fencing, the first trace line that shows the fencing as finished. */
  private final Map<List<Object>, TracePosition> ended = new HashMap<>();

  /** The pairs of fencer and fencing with a reported problem. Each pair is reported once. */
  private final Set<List<Object>> reported = new HashSet<>();

  private record Decision(TracePosition place, String node, TraceValue result) {}

  FencingResultCheck(Findings findings) {
    this.findings = findings;
  }

  @Override
  public void read(TraceLine line) {
    if (!line.machine().equals("Fencing")) {
      return;
    }
    line.effects().forEach(effect -> compare(line, effect.at("record")));
    for (TraceValue record : line.state().at("history", "records").mapValues()) {
      compare(line, record);
      if (record.at("conclusion").isThere()) {
        ended.putIfAbsent(operation(line, record), line.place());
      } else {
        TracePosition end = ended.get(operation(line, record));
        if (end != null) {
          report(line, record, "is pending again after its end in " + end.from(line.place()));
        }
      }
    }
  }

  /**
   * Compares a fencing's result with the first result seen for it in any trace. Skips {@code LOST},
   * which is provisional: the originator's real result can still arrive and replace it.
   */
  private void compare(TraceLine line, TraceValue record) {
    TraceValue status = record.at("conclusion", "status");
    if (!status.isThere() || status.is("LOST")) {
      return;
    }
    TraceValue result = TraceValue.of("aim", record.at("aim"), "status", status);
    Decision first =
        decisions.putIfAbsent(record.at("id"), new Decision(line.place(), line.node(), result));
    if (first != null) {
      result
          .differenceFrom(first.result())
          .ifPresent(how ->
              report(
                  line,
                  record,
                  String.format(
                      Locale.ROOT,
                      "has another result than on %s in %s: %s",
                      first.node(),
                      first.place().from(line.place()),
                      how)));
    }
  }

  private static List<Object> operation(TraceLine line, TraceValue record) {
    return List.of(line.life(), record.at("id"));
  }

  private void report(TraceLine line, TraceValue record, String how) {
    if (reported.add(operation(line, record))) {
      findings.broken(
          PROMISE,
          line.place(),
          String.format(
              Locale.ROOT,
              "on %s the fencing of %s %s",
              line.node(),
              record.at("aim", "target").text(),
              how));
    }
  }
}
