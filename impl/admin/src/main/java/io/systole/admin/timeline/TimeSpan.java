package io.systole.admin.timeline;

import com.google.common.base.Ascii;
import io.systole.admin.AdminException;
import io.systole.cib.rules.Dates;
import io.systole.cib.values.Values;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The time that a report is about. */
public record TimeSpan(Instant from, Instant to) {

  /** Matches the fraction of a second in a time, such as ".123" in the timeline's output. */
  private static final Pattern FRACTION = Pattern.compile("(?<=:\\d\\d:\\d\\d)[.,](\\d+)");

  /** Parses the options {@code --from} and {@code --to}, such as "30min" or "14:05". */
  public static TimeSpan of(String from, String to, ZonedDateTime now) throws AdminException {
    TimeSpan span = new TimeSpan(time(from, now), time(to, now));
    if (span.from.isAfter(span.to)) {
      throw AdminException.usage("--from is after --to", "Exchange them.");
    }
    return span;
  }

  /** Parses a time such as "14:05" or "30min ago". A time without a UTC offset is local time. */
  public static Instant time(String text, ZonedDateTime now) throws AdminException {
    Optional<Duration> ago =
        Values.strictDuration(text.replaceFirst("(?i) ago$", ""))
            .filter(time -> !time.isNegative() && time.toDays() < 36_500);
    if (ago.isPresent()) {
      return now.toInstant().minus(ago.get());
    }
    Matcher fraction = FRACTION.matcher(text);
    long millis = fraction.find() ? Long.parseLong((fraction.group(1) + "00").substring(0, 3)) : 0;
    String whole =
        Ascii.toUpperCase(fraction.replaceFirst("").strip())
            .replaceFirst("^(?=\\d:)", "0")
            .replaceFirst("^(?=\\d\\d:)", now.toLocalDate() + " ")
            .replaceFirst("([ T]\\d\\d:\\d\\d)(?![:\\d])", "$1:00");
    Instant read =
        Instant.ofEpochSecond(
                Dates.parse(whole)
                    .orElseThrow(() ->
                        AdminException.usage(
                            "'" + text + "' is no time",
                            "Write it as 30min, 14:05 or 2026-12-24 14:05:00.")))
            .plusMillis(millis);
    return whole.matches(".*:.*[Z+-].*")
        ? read
        : read.atZone(ZoneOffset.UTC).withZoneSameLocal(now.getZone()).toInstant();
  }

  String arguments() {
    return "--from "
        + from.truncatedTo(ChronoUnit.SECONDS)
        + " --to "
        + to.plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
  }
}
