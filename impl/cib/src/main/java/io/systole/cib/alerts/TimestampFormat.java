package io.systole.cib.alerts;

import java.time.DayOfWeek;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.util.Locale;

/**
 * Formats a time like strftime(3) in the locale {@code C}. In addition, {@code %3N} prints 3 digits
 * of the second's fraction. Up to 6 digits are possible.
 */
final class TimestampFormat {

  private static final int MICROSECOND_DIGITS = 6;

  private TimestampFormat() {}

  static String format(String format, ZonedDateTime time) {
    StringBuilder text = new StringBuilder();
    int at = 0;
    while (at < format.length()) {
      char c = format.charAt(at);
      int end = c == '%' ? afterDigits(format, at + 1) : at;
      if (c != '%' || end == format.length()) {
        text.append(c);
        at++;
      } else if (format.charAt(end) == 'N') {
        text.append(fraction(format.substring(at + 1, end), time));
        at = end + 1;
      } else {
        text.append(end == at + 1 ? conversion(format.charAt(end), time) : "%");
        at = end == at + 1 ? end + 1 : at + 1;
      }
    }
    return text.toString();
  }

  private static int afterDigits(String format, int from) {
    int at = from;
    while (at < format.length() && format.charAt(at) >= '0' && format.charAt(at) <= '9') {
      at++;
    }
    return at;
  }

  private static String fraction(String width, ZonedDateTime time) {
    int digits = 0;
    for (int i = 0; i < width.length(); i++) {
      digits = Math.min(MICROSECOND_DIGITS, 10 * digits + (width.charAt(i) - '0'));
    }
    return String.format(Locale.ROOT, "%06d", time.getNano() / 1000).substring(0, digits);
  }

  private static String conversion(char letter, ZonedDateTime time) {
    return switch (letter) {
      case 'a' -> by("EEE", time);
      case 'A' -> by("EEEE", time);
      case 'b', 'h' -> by("MMM", time);
      case 'B' -> by("MMMM", time);
      case 'c' -> format("%a %b %e %H:%M:%S %Y", time);
      case 'C' -> two(time.getYear() / 100);
      case 'd' -> two(time.getDayOfMonth());
      case 'D', 'x' -> format("%m/%d/%y", time);
      case 'e' -> padded(time.getDayOfMonth());
      case 'F' -> format("%Y-%m-%d", time);
      case 'g' -> two(time.get(IsoFields.WEEK_BASED_YEAR) % 100);
      case 'G' -> Integer.toString(time.get(IsoFields.WEEK_BASED_YEAR));
      case 'H' -> two(time.getHour());
      case 'I' -> two(hourOfHalfDay(time));
      case 'j' -> String.format(Locale.ROOT, "%03d", time.getDayOfYear());
      case 'k' -> padded(time.getHour());
      case 'l' -> padded(hourOfHalfDay(time));
      case 'm' -> two(time.getMonthValue());
      case 'M' -> two(time.getMinute());
      case 'n' -> "\n";
      case 'p' -> time.getHour() < 12 ? "AM" : "PM";
      case 'P' -> time.getHour() < 12 ? "am" : "pm";
      case 'r' -> format("%I:%M:%S %p", time);
      case 'R' -> format("%H:%M", time);
      case 's' -> Long.toString(time.toEpochSecond());
      case 'S' -> two(time.getSecond());
      case 't' -> "\t";
      case 'T', 'X' -> format("%H:%M:%S", time);
      case 'u' -> Integer.toString(time.getDayOfWeek().getValue());
      case 'U' -> two(week(time, DayOfWeek.SUNDAY));
      case 'V' -> two(time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
      case 'w' -> Integer.toString(time.getDayOfWeek().getValue() % 7);
      case 'W' -> two(week(time, DayOfWeek.MONDAY));
      case 'y' -> two(time.getYear() % 100);
      case 'Y' -> Integer.toString(time.getYear());
      case 'z' -> by("xx", time);
      case 'Z' -> by("zzz", time);
      case '%' -> "%";
      default -> "%" + letter;
    };
  }

  private static String by(String pattern, ZonedDateTime time) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time);
  }

  private static String two(int number) {
    return String.format(Locale.ROOT, "%02d", number);
  }

  private static String padded(int number) {
    return String.format(Locale.ROOT, "%2d", number);
  }

  private static int hourOfHalfDay(ZonedDateTime time) {
    return (time.getHour() + 11) % 12 + 1;
  }

  /** The week of the year. Week 1 begins on the first Sunday or Monday ({@code start}). */
  private static int week(ZonedDateTime time, DayOfWeek start) {
    int daysIntoWeek = (time.getDayOfWeek().getValue() - start.getValue() + 7) % 7;
    return (time.getDayOfYear() + 6 - daysIntoWeek) / 7;
  }
}
