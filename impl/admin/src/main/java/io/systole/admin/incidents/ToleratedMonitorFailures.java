package io.systole.admin.incidents;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.systole.admin.timeline.Timeline.Event;
import io.systole.node.journal.ClusterEvent.FailureTolerated;
import io.systole.node.journal.ClusterEvent.OperationEnded;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The tolerated failures that have delayed the report of a failed monitor. */
final class ToleratedMonitorFailures {

  /** The time by which a repeated monitor may be late. */
  private static final long SLACK_MILLIS = 1000;

  private final ListMultimap<List<Object>, Event> byCall = ArrayListMultimap.create();

  ToleratedMonitorFailures(List<Event> events) {
    for (Event event : events) {
      if (event.facts() instanceof FailureTolerated one) {
        byCall.put(call(one.failure()), event);
      }
    }
  }

  static List<Object> call(OperationEnded one) {
    return List.of(one.resource(), one.node(), one.operation(), one.intervalMillis());
  }

  /** How long the same operation had been failing, but was tolerated, before this failure. */
  long millisBefore(Event event, OperationEnded failure) {
    Instant first = event.time();
    long tookMillis = failure.result().tookMillis();
    for (Event earlier : byCall.get(call(failure)).reversed()) {
      long gap = Duration.between(earlier.time(), first).toMillis();
      if (gap > failure.intervalMillis() + tookMillis + SLACK_MILLIS) {
        break;
      }
      if (gap >= 0 && earlier.facts() instanceof FailureTolerated one) {
        first = earlier.time();
        tookMillis = one.failure().result().tookMillis();
        if (one.failures() == 1) {
          break;
        }
      }
    }
    return Duration.between(first, event.time()).toMillis();
  }
}
