package io.systole.scheduler.display;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats timestamps as Pacemaker's tools do. */
record StatusTimes(ZoneId zone) {

  private static final DateTimeFormatter LONG =
      DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ROOT);

  private static final DateTimeFormatter SHORT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

  private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("xxx", Locale.ROOT);

  /** As in {@code Tue May 5 12:04:36 2020}. */
  String text(long epochSeconds) {
    return LONG.format(Instant.ofEpochSecond(epochSeconds).atZone(zone));
  }

  /** As in {@code 2020-05-05 12:04:36 +02:00}. */
  String withZone(long epochSeconds) {
    var moment = Instant.ofEpochSecond(epochSeconds).atZone(zone);
    String offset = OFFSET.format(moment);
    return SHORT.format(moment) + (offset.equals("+00:00") ? "Z" : " " + offset);
  }
}
