package io.systole.cib.rules;

import io.systole.cib.values.IsoDuration;
import io.systole.cib.values.Values;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.IsoFields;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An ISO 8601 date and time, from the year 1 to 9999.
 *
 * @param local the date and time of day, at this offset
 * @param offsetSeconds how far the local time is ahead of UTC
 */
public record IsoDateTime(LocalDateTime local, int offsetSeconds) {

  private static final String EPOCH = "epoch";

  private static final Pattern PARTS =
      Pattern.compile(
          "(?<date>[0-9W-]*)(?:(?:^|[T ]\\s*)(?<time>[0-9:.,]+)\\s*(?<offset>Z|[+-]?[0-9:]+)?)?");
  private static final Pattern CALENDAR = Pattern.compile("(\\d{4})-(\\d{1,2})-(\\d{1,2})");
  private static final Pattern COMPACT = Pattern.compile("(\\d{4})(\\d{2})(\\d{2})");
  private static final Pattern WEEK = Pattern.compile("(\\d{4})-?W(\\d{1,2})(?:-?(\\d))?");
  private static final Pattern ORDINAL = Pattern.compile("(\\d{4})-?(\\d{3})");
  private static final Pattern CLOCK =
      Pattern.compile("(\\d{1,2})(?::?(\\d{1,2})(?::?(\\d{1,2})(?:[.,]\\d+)?)?)?");

  private static final int DAY_SECONDS = 86400;

  public static IsoDateTime ofEpochSecond(long seconds, int offsetSeconds) {
    return new IsoDateTime(
        LocalDateTime.ofEpochSecond(seconds + offsetSeconds, 0, ZoneOffset.UTC), offsetSeconds);
  }

  /**
   * Reads a calendar, week or ordinal date with or without a time, or a time alone. A time without
   * an offset is in UTC.
   *
   * @param today the date to use if the text has only a time
   */
  public static Optional<IsoDateTime> read(String text, LocalDate today) {
    return read(text, today, ZoneOffset.UTC);
  }

  /**
   * Reads a moment in a time zone. If a clock change repeats a time, the first occurrence is used.
   * A skipped time is read with the offset before the change.
   */
  static Optional<IsoDateTime> read(String text, LocalDate today, ZoneId zone) {
    String trimmed = text.strip();
    if (trimmed.regionMatches(true, 0, EPOCH, 0, EPOCH.length())) {
      return sinceEpoch(trimmed.substring(EPOCH.length()));
    }
    Matcher parts = PARTS.matcher(trimmed);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String time = parts.group("time");
    boolean timeAlone = parts.group("date").isEmpty() && time != null;
    Optional<LocalDate> date = timeAlone ? Optional.of(today) : date(parts.group("date"));
    OptionalInt seconds = time == null ? OptionalInt.of(0) : clock(time);
    OptionalInt offset = offset(parts.group("offset"));
    if (date.isEmpty() || seconds.isEmpty() || offset.isEmpty()) {
      return Optional.empty();
    }
    LocalDateTime local = date.get().atStartOfDay().plusSeconds(seconds.getAsInt());
    return valid(
        local,
        parts.group("offset") == null
            ? zone.getRules().getOffset(local).getTotalSeconds()
            : offset.getAsInt());
  }

  private static Optional<IsoDateTime> sinceEpoch(String rest) {
    OptionalLong seconds =
        rest.isEmpty()
            ? OptionalLong.of(0)
            : rest.startsWith(":") ? Values.leadingNumber(rest.substring(1)) : OptionalLong.empty();
    try {
      return seconds.isEmpty()
          ? Optional.empty()
          : valid(LocalDateTime.ofEpochSecond(seconds.getAsLong(), 0, ZoneOffset.UTC), 0);
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static Optional<IsoDateTime> valid(LocalDateTime local, int offsetSeconds) {
    boolean inRange = local.getYear() >= 1 && local.getYear() <= 9999;
    return inRange ? Optional.of(new IsoDateTime(local, offsetSeconds)) : Optional.empty();
  }

  private static Optional<LocalDate> date(String text) {
    try {
      Matcher calendar = CALENDAR.matcher(text);
      if (calendar.matches() || calendar.usePattern(COMPACT).matches()) {
        return Optional.of(
            LocalDate.of(
                number(calendar.group(1)), number(calendar.group(2)), number(calendar.group(3))));
      }
      Matcher week = WEEK.matcher(text);
      if (week.matches()) {
        int weekday = week.group(3) == null ? 1 : number(week.group(3));
        return week(number(week.group(1)), number(week.group(2)), DayOfWeek.of(weekday));
      }
      Matcher ordinal = ORDINAL.matcher(text);
      return ordinal.matches()
          ? Optional.of(LocalDate.ofYearDay(number(ordinal.group(1)), number(ordinal.group(2))))
          : Optional.empty();
    } catch (DateTimeException e) {
      // The date does not exist, such as February 30.
      return Optional.empty();
    }
  }

  private static Optional<LocalDate> week(int year, int week, DayOfWeek day) {
    LocalDate date =
        LocalDate.of(year, 1, 4).with(IsoFields.WEEK_OF_WEEK_BASED_YEAR, week).with(day);
    // Most years have no week 53; it would roll over into the next year.
    return date.get(IsoFields.WEEK_BASED_YEAR) == year ? Optional.of(date) : Optional.empty();
  }

  /** Parses a time of day to seconds since midnight. 24:00:00 is allowed. */
  private static OptionalInt clock(String text) {
    Matcher clock = CLOCK.matcher(text);
    if (!clock.matches()) {
      return OptionalInt.empty();
    }
    int minutes = number(clock.group(2));
    int seconds = number(clock.group(3));
    int all = number(clock.group(1)) * 3600 + minutes * 60 + seconds;
    return minutes < 60 && seconds < 60 && all <= DAY_SECONDS
        ? OptionalInt.of(all)
        : OptionalInt.empty();
  }

  private static OptionalInt offset(@Nullable String text) {
    if (text == null || text.equals("Z")) {
      return OptionalInt.of(0);
    }
    boolean signed = text.startsWith("-") || text.startsWith("+");
    OptionalInt seconds = clock(signed ? text.substring(1) : text);
    return seconds.isPresent() && text.startsWith("-")
        ? OptionalInt.of(-seconds.getAsInt())
        : seconds;
  }

  private static int number(@Nullable String digits) {
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  public long epochSeconds() {
    return local.toEpochSecond(ZoneOffset.UTC) - offsetSeconds;
  }

  public IsoDateTime inUtc() {
    return new IsoDateTime(local.minusSeconds(offsetSeconds), 0);
  }

  /** Adds a duration, which may be negative; empty if the year is not from 1 to 9999. */
  public Optional<IsoDateTime> plus(IsoDuration span) {
    try {
      return valid(
          local
              .plusYears(span.years())
              .plusMonths(span.months())
              .plusDays(span.days())
              .plusSeconds(span.seconds()),
          offsetSeconds);
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
