package io.systole.cib.rules;

import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.IsoFields;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Parses and computes ISO 8601 dates and durations, in seconds. */
public final class Dates {

  /** The latest possible time. It leaves room for additions without overflowing a long. */
  private static final long END_OF_TIME = Long.MAX_VALUE / 4;

  private Dates() {}

  /**
   * Parses a date to seconds since 1970; empty if the text is invalid. A time without a date is on
   * 1970-01-01, and a time without an offset is in UTC.
   */
  public static OptionalLong parse(String text) {
    return parse(text, 0, ZoneOffset.UTC);
  }

  /**
   * Parses a date to seconds since 1970; empty if the text is invalid.
   *
   * @param now the time whose day is used for a text without a date, in seconds since 1970
   * @param zone the time zone for a text without an offset
   */
  public static OptionalLong parse(String text, long now, ZoneId zone) {
    LocalDate today = LocalDate.ofInstant(Instant.ofEpochSecond(now), zone);
    return IsoDateTime.read(text, today, zone).stream()
        .mapToLong(IsoDateTime::epochSeconds)
        .findFirst();
  }

  /**
   * Adds a {@code duration} element to a time, by the calendar. On overflow it returns the latest
   * possible time.
   */
  public static long plus(long epochSeconds, Element duration, ZoneId zone) {
    try {
      return Instant.ofEpochSecond(epochSeconds)
          .atZone(zone)
          .plusYears(count(duration, "years"))
          .plusMonths(count(duration, "months"))
          .plusWeeks(count(duration, "weeks"))
          .plusDays(count(duration, "days"))
          .plusHours(count(duration, "hours"))
          .plusMinutes(count(duration, "minutes"))
          .plusSeconds(count(duration, "seconds"))
          .toEpochSecond();
    } catch (DateTimeException | ArithmeticException e) {
      return END_OF_TIME;
    }
  }

  private static long count(Element duration, String unit) {
    return Values.leadingNumber(duration.attribute(unit, "")).orElse(0);
  }

  /**
   * Compares a time with the ranges (years, months, ...) of a {@code date_spec}. Returns 0 if all
   * match. Otherwise the first mismatch decides: -1 if the time is too early, 1 if too late.
   */
  static int compare(long epochSeconds, Element spec, ZoneId zone) {
    LocalDateTime at = LocalDateTime.ofInstant(Instant.ofEpochSecond(epochSeconds), zone);
    return IntStream.of(
            compare(spec, "years", at.getYear()),
            compare(spec, "months", at.getMonthValue()),
            compare(spec, "monthdays", at.getDayOfMonth()),
            compare(spec, "hours", at.getHour()),
            compare(spec, "minutes", at.getMinute()),
            compare(spec, "seconds", at.getSecond()),
            compare(spec, "yeardays", at.getDayOfYear()),
            compare(spec, "weekyears", at.get(IsoFields.WEEK_BASED_YEAR)),
            compare(spec, "weeks", at.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR)),
            compare(spec, "weekdays", at.getDayOfWeek().getValue()))
        .filter(c -> c != 0)
        .findFirst()
        .orElse(0);
  }

  /** Whether a moment lies in every range that a {@code date_spec} names. */
  public static boolean isIn(long epochSeconds, Element spec, ZoneId zone) {
    return compare(epochSeconds, spec, zone) == 0;
  }

  private static int compare(Element spec, String field, int value) {
    String range = spec.attribute(field, "");
    if (range.isEmpty()) {
      return 0;
    }
    int dash = range.indexOf('-');
    long low =
        Values.leadingNumber(dash < 0 ? range : range.substring(0, dash)).orElse(Long.MIN_VALUE);
    long high =
        dash < 0 ? low : Values.leadingNumber(range.substring(dash + 1)).orElse(Long.MAX_VALUE);
    return value < low ? -1 : value > high ? 1 : 0;
  }
}
