package io.systole.cib.values;

import com.google.common.base.Ascii;
import com.google.common.math.LongMath;
import com.google.common.primitives.Longs;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads the booleans, numbers and times of attribute values (Pacemaker Explained, "Boolean Values"
 * and "Time Specification").
 *
 * <p>The methods that begin with {@code strict} return empty unless the whole text is a value, as
 * checks and options require. The other methods are as tolerant as Pacemaker's scheduler, which
 * reads only the start of the text.
 */
public final class Values {

  /** The most digits that are read, so that no number overflows. */
  private static final int MAX_DIGITS = 18;

  private static final int MAX_SPAN_DIGITS = 15;

  private Values() {}

  // --- strict: no extra text may follow the value ----------------------------------------------

  /** A boolean, in any of the words that Pacemaker has for it. */
  public static Optional<Boolean> strictFlag(String text) {
    return switch (Ascii.toLowerCase(text.strip())) {
      case "true", "yes", "on", "y", "1" -> Optional.of(true);
      case "false", "no", "off", "n", "0" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /** A whole number; {@code INFINITY} is 1,000,000, as for scores. */
  public static Optional<Long> strictNumber(String text) {
    String stripped = text.strip();
    return switch (Ascii.toUpperCase(stripped)) {
      case "INFINITY", "+INFINITY" -> Optional.of((long) Score.INFINITY);
      case "-INFINITY" -> Optional.of((long) -Score.INFINITY);
      default ->
          Optional.ofNullable(
              Longs.tryParse(stripped.startsWith("+") ? stripped.substring(1) : stripped));
    };
  }

  /** The whole part of a number, which may have a fraction behind it, as in {@code 1.0}. */
  public static Optional<Long> strictWholePart(String text) {
    int point = text.indexOf('.');
    boolean fraction =
        point > 0 && text.substring(point + 1).strip().chars().allMatch(c -> isDigit((char) c));
    return strictNumber(fraction ? text.substring(0, point) : text);
  }

  /** Parses a non-negative duration such as {@code 5min}, {@code PT5M} or {@code 30} (seconds). */
  public static Optional<Duration> strictDuration(String text) {
    OptionalLong micros = micros(text);
    return micros.isEmpty() || micros.getAsLong() < 0
        ? Optional.empty()
        : Optional.of(Duration.of(micros.getAsLong(), ChronoUnit.MICROS));
  }

  // --- lenient: as tolerant as Pacemaker's scheduler -------------------------------------------

  public static boolean isTrue(String value) {
    return strictFlag(value).orElse(false);
  }

  public static boolean isFalse(String value) {
    return !strictFlag(value).orElse(true);
  }

  /** The truth value that {@code value} has, or {@code otherwise} if it has none. */
  public static boolean bool(Optional<String> value, boolean otherwise) {
    return value.flatMap(Values::strictFlag).orElse(otherwise);
  }

  /** The whole number at the start of the text. */
  public static OptionalLong leadingNumber(String text) {
    int start = afterSpace(text, 0);
    int end = afterNumber(text, start, MAX_DIGITS);
    return end < 0 ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text, start, end, 10));
  }

  public static int integer(Optional<String> value, int otherwise) {
    return value.isEmpty() ? otherwise : integer(value.get(), otherwise);
  }

  /** The whole number at the start of the text, clamped to an int, or {@code otherwise}. */
  public static int integer(String text, int otherwise) {
    OptionalLong number = leadingNumber(text);
    return number.isEmpty()
        ? otherwise
        : Math.clamp(number.getAsLong(), Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  /** A span of time in milliseconds, which may be negative. */
  public static OptionalLong millis(String text) {
    OptionalLong micros = micros(text);
    return micros.isEmpty() ? micros : OptionalLong.of(micros.getAsLong() / 1000);
  }

  public static long millis(Optional<String> value, long otherwise) {
    return value.map(Values::millis).orElse(OptionalLong.empty()).orElse(otherwise);
  }

  // --- the parsers -----------------------------------------------------------------------------

  private static int afterSpace(String text, int from) {
    int at = from;
    while (at < text.length() && isSpace(text.charAt(at))) {
      at++;
    }
    return at;
  }

  private static boolean isSpace(char c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
  }

  /** The index after the number that starts at {@code from}; -1 if no number starts there. */
  private static int afterNumber(String text, int from, int mostDigits) {
    boolean signed = from < text.length() && (text.charAt(from) == '+' || text.charAt(from) == '-');
    int first = signed ? from + 1 : from;
    int at = first;
    while (at < text.length() && at < first + mostDigits && isDigit(text.charAt(at))) {
      at++;
    }
    return at == first ? -1 : at;
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  /** A span of time in microseconds, clamped to the range of long. */
  private static OptionalLong micros(String text) {
    int start = afterSpace(text, 0);
    int end = afterNumber(text, start, MAX_SPAN_DIGITS);
    if (end >= 0) {
      int unit = afterSpace(text, afterFraction(text, end));
      int unitEnd = unit;
      while (unitEnd < text.length() && isLetter(text.charAt(unitEnd))) {
        unitEnd++;
      }
      if (afterSpace(text, unitEnd) == text.length()) {
        long count = Long.parseLong(text, start, end, 10);
        long micros = unitMicros(text.substring(unit, unitEnd));
        return micros == 0
            ? OptionalLong.empty()
            : OptionalLong.of(LongMath.saturatedMultiply(count, micros));
      }
    }
    return IsoDuration.parseSeconds(text).stream()
        .map(s -> LongMath.saturatedMultiply(s, 1_000_000))
        .findFirst();
  }

  /** Skips the decimal places of a number, because Pacemaker ignores them. */
  private static int afterFraction(String text, int from) {
    int at = text.startsWith(".", from) ? from + 1 : from;
    while (at > from && at < text.length() && isDigit(text.charAt(at))) {
      at++;
    }
    return at;
  }

  private static boolean isLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  }

  private static long unitMicros(String unit) {
    return switch (Ascii.toLowerCase(unit)) {
      case "", "s", "sec", "secs", "second", "seconds" -> 1_000_000;
      case "ms", "msec", "msecs", "mseconds", "millisecond", "milliseconds" -> 1000;
      case "us", "usec", "usecs", "useconds", "microsecond", "microseconds" -> 1;
      case "m", "min", "mins", "minute", "minutes" -> 60_000_000L;
      case "h", "hr", "hrs", "hour", "hours" -> 3_600_000_000L;
      default -> 0;
    };
  }
}
