package io.systole.admin.failover;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.view.AclVisibility;
import java.time.Duration;
import java.util.Optional;

/**
 * The expected length of an outage.
 *
 * @param millis the total time for detection, fencing and resource operations
 * @param detectionMillis the time until the cluster notices the loss of a node
 * @param fencingMillis the duration of the fencing, including the configured delays
 * @param unmeasured the steps without a measured duration, such as "the start of db". The estimate
 *     uses a default duration for these steps
 */
public record Estimate(
    long millis, long detectionMillis, long fencingMillis, ImmutableList<String> unmeasured) {
  public static final Estimate NONE = new Estimate(0, 0, 0, ImmutableList.of());

  private static final int MAX_NAMED = 3;

  /** Durations vary, so a fencing or operation is never overdue if it is late by less than this. */
  private static final long TOLERANCE_MILLIS = 2_000;

  /** The rest of the outage once the fencing has run for {@code elapsed}; empty if overdue. */
  public Optional<Estimate> afterFencingFor(Duration elapsed) {
    long done = Math.clamp(elapsed.toMillis(), 0, fencingMillis);
    return fencingMillis > 0 && isOverdue(elapsed.toMillis(), fencingMillis)
        ? Optional.empty()
        : Optional.of(
            new Estimate(millis - done, detectionMillis, fencingMillis - done, unmeasured));
  }

  public Estimate visible(AclVisibility visibility) {
    return new Estimate(
        millis,
        detectionMillis,
        fencingMillis,
        unmeasured.stream().map(visibility::names).distinct().collect(toImmutableList()));
  }

  static boolean isOverdue(long elapsedMillis, long expectedMillis) {
    return elapsedMillis > expectedMillis + Math.max(TOLERANCE_MILLIS, expectedMillis / 4);
  }

  /** The estimate as text, such as "about 12 s (never measured: the start of db)". */
  public String text() {
    String time = millis < 1000 ? "less than 1 s" : "about " + seconds(Math.round(millis / 1e3));
    return unmeasured.isEmpty()
        ? time
        : time
            + " (never measured: "
            + String.join(", ", unmeasured.stream().limit(MAX_NAMED).toList())
            + (unmeasured.size() > MAX_NAMED ? " and more)" : ")");
  }

  /** Formats a duration, such as "31 s" or "4 min 2 s". */
  public static String seconds(long seconds) {
    Duration time = Duration.ofSeconds(seconds);
    if (time.toHours() > 0) {
      return time.toHours() + " h " + time.toMinutesPart() + " min";
    }
    if (seconds < 120) {
      return seconds + " s";
    }
    return time.toMinutes() + " min" + (seconds % 60 == 0 ? "" : " " + seconds % 60 + " s");
  }
}
