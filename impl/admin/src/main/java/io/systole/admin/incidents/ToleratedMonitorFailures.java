package io.systole.admin.incidents;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.systole.admin.timeline.Timeline.Event;
import io.systole.node.journal.ClusterEvent.FailureTolerated;
import io.systole.node.journal.ClusterEvent.OperationEnded;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A monitor can be configured to ignore some failures. This class finds how long that delayed the
 * report of a failure.
 */
final class ToleratedMonitorFailures {

  /** The extra time allowed between two runs of a monitor that count as consecutive. */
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

  /** The time from the first ignored failure in an unbroken series until {@code failure}. */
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
