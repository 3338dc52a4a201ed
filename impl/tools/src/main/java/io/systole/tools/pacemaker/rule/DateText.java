package io.systole.tools.pacemaker.rule;

import io.systole.cib.rules.IsoDateTime;
import io.systole.cib.values.IsoDuration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.util.Locale;
import org.apache.commons.cli.CommandLine;

/**
 * Writes dates as Pacemaker's commands do.
 *
 * @param form the format of the date
 * @param offset whether the date keeps its own offset; otherwise it is written in UTC
 */
public record DateText(Form form, boolean offset) {

  public enum Form {
    CALENDAR,
    ORDINAL,
    WEEK,
    /** Seconds since the first day of the year 1. */
    SECONDS,
    /** Seconds since 1970. */
    EPOCH
  }

  private static final long SECONDS_TO_EPOCH = 62_135_596_800L;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
  private static final DateTimeFormatter CALENDAR =
      DateTimeFormatter.ofPattern("uuuu-MM-dd", Locale.ROOT);

  /** The format that the options of {@code iso8601} select. */
  public static DateText of(CommandLine line) {
    Form form =
        line.hasOption("seconds")
            ? Form.SECONDS
            : line.hasOption("epoch")
                ? Form.EPOCH
                : line.hasOption("week")
                    ? Form.WEEK
                    : line.hasOption("ordinal") ? Form.ORDINAL : Form.CALENDAR;
    return new DateText(form, line.hasOption("local"));
  }

  DateText withOffset() {
    return new DateText(form, true);
  }

  public String of(IsoDateTime moment) {
    if (form == Form.SECONDS || form == Form.EPOCH) {
      return Long.toString(moment.epochSeconds() + (form == Form.EPOCH ? 0 : SECONDS_TO_EPOCH));
    }
    IsoDateTime shown = offset ? moment : moment.inUtc();
    int minutes = Math.abs(shown.offsetSeconds()) / 60;
    String zone =
        shown.offsetSeconds() == 0
            ? "Z"
            : String.format(
                Locale.ROOT,
                " %s%02d:%02d",
                shown.offsetSeconds() < 0 ? "-" : "+",
                minutes / 60,
                minutes % 60);
    return date(shown.local()) + " " + TIME.format(shown.local()) + zone;
  }

  private String date(LocalDateTime at) {
    return switch (form) {
      case ORDINAL -> String.format(Locale.ROOT, "%d-%03d", at.getYear(), at.getDayOfYear());
      case WEEK ->
          String.format(
              Locale.ROOT,
              "%d-W%02d-%d",
              at.get(IsoFields.WEEK_BASED_YEAR),
              at.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR),
              at.getDayOfWeek().getValue());
      case CALENDAR, SECONDS, EPOCH -> CALENDAR.format(at);
    };
  }

  /** Formats a duration in words, such as "90 seconds (1 minute 30 seconds)". */
  public static String of(IsoDuration span) {
    StringBuilder text = new StringBuilder();
    append(text, "%4d year%s ", span.years());
    append(text, "%2d month%s ", span.months());
    append(text, "%2d day%s ", span.days());
    long seconds = span.seconds();
    if (text.isEmpty() || seconds != 0) {
      text.append(seconds).append(" second").append(plural(seconds));
    }
    if (Math.abs(seconds) >= 60) {
      StringBuilder units = new StringBuilder();
      append(units, "%d hour%s ", Math.abs(seconds) / 3600);
      append(units, "%d minute%s ", Math.abs(seconds) / 60 % 60);
      append(units, "%d second%s ", Math.abs(seconds) % 60);
      text.append(" (").append(units.toString().strip()).append(')');
    }
    return text.toString();
  }

  private static void append(StringBuilder text, String form, long count) {
    if (count != 0) {
      text.append(String.format(Locale.ROOT, form, count, plural(count)));
    }
  }

  private static String plural(long count) {
    return count == 1 ? "" : "s";
  }
}
