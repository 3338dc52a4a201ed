package io.systole.cib.values;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An ISO 8601 duration. Its parts may be negative. */
public record IsoDuration(long years, long months, long days, long seconds) {

  private static final Pattern PART = Pattern.compile("T|([+-]?\\d{1,9})([YMWDHS])");

  /** Reads a duration such as {@code P1DT12H}. The order of the units does not matter. */
  public static Optional<IsoDuration> read(String text) {
    String trimmed = text.strip();
    if (!trimmed.startsWith("P")) {
      return Optional.empty();
    }
    Matcher part = PART.matcher(trimmed);
    boolean time = false;
    boolean empty = true;
    IsoDuration span = new IsoDuration(0, 0, 0, 0);
    for (int at = 1; at < trimmed.length(); at = part.end()) {
      if (!part.region(at, trimmed.length()).lookingAt()) {
        return Optional.empty();
      }
      String unit = part.group(2);
      if (unit == null) {
        time = true;
        continue;
      }
      empty = false;
      span = span.plus(Long.parseLong(part.group(1)), unit, time);
      time = time || unit.equals("H");
    }
    return empty ? Optional.empty() : Optional.of(span);
  }

  private IsoDuration plus(long count, String unit, boolean time) {
    return switch (unit) {
      case "Y" -> new IsoDuration(years + count, months, days, seconds);
      case "W" -> new IsoDuration(years, months, days + 7 * count, seconds);
      case "D" -> new IsoDuration(years, months, days + count, seconds);
      case "H" -> new IsoDuration(years, months, days, seconds + 3600 * count);
      case "S" -> new IsoDuration(years, months, days, seconds + count);
      default ->
          time
              ? new IsoDuration(years, months, days, seconds + 60 * count)
              : new IsoDuration(years, months + count, days, seconds);
    };
  }

  public IsoDuration negated() {
    return new IsoDuration(-years, -months, -days, -seconds);
  }

  /** The duration in seconds. A month counts as 30 days, and a year as 365 days. */
  public long totalSeconds() {
    return (365 * years + 30 * months + days) * 86400 + seconds;
  }

  /** Parses an ISO 8601 duration to seconds. A month counts as 30 days, a year as 365 days. */
  public static OptionalLong parseSeconds(String text) {
    return read(text).stream()
        .mapToLong(IsoDuration::totalSeconds)
        .filter(seconds -> seconds >= 0)
        .findFirst();
  }
}
