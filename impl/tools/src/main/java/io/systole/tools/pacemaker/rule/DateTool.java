package io.systole.tools.pacemaker.rule;

import io.systole.admin.AdminException;
import io.systole.cib.rules.IsoDateTime;
import io.systole.cib.rules.IsoInterval;
import io.systole.cib.values.IsoDuration;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code iso8601}: shows how the cluster reads a date, a duration or an interval. */
public final class DateTool implements PacemakerCommand {

  private static final String NOW = "now";

  @Override
  public String name() {
    return "iso8601";
  }

  @Override
  public String summary() {
    return "Show how dates and times of ISO 8601 are read, as in rules: without an offset in UTC.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("n", NOW, "Show the current date and time.")
        .value("d", "date", "DATE", "Read a date and time, such as '2026-09-24 00:30:00 +01:00'.")
        .value("p", "period", "PERIOD", "Read an interval, such as 2026-040/P3D.")
        .value("D", "duration", "DURATION", "Read a duration, such as P1M; with a date, add it.")
        .value("E", "expected", "TEXT", "End with status 1 if the date is not shown as this.")
        .flag("s", "seconds", "Show dates as seconds since the year 1.")
        .flag("S", "epoch", "Show dates as seconds since 1970.")
        .flag("L", "local", "Show dates with their own offset from UTC.")
        .flag("O", "ordinal", "Show the day of the year.")
        .flag("W", "week", "Show the week of the year and the day of the week.")
        .flag("V", "verbose", "Accepted, and without effect.")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    DateText text = DateText.of(line);
    IsoDateTime now = now();
    String given = line.hasOption(NOW) ? NOW : line.getOptionValue("date");
    Optional<IsoDateTime> date = Optional.empty();
    if (given != null) {
      boolean isNow = given.equalsIgnoreCase(NOW);
      date = isNow ? Optional.of(now) : IsoDateTime.read(given, now.local().toLocalDate());
      if (date.isEmpty()) {
        return invalid(answer, "date/time", given);
      }
      String shown = text.of(date.get());
      answer.add((isNow ? "Current date/time: " : "Date: ") + shown, element("date", shown));
    }
    String duration = line.getOptionValue("duration");
    Optional<IsoDuration> span = Optional.empty();
    if (duration != null) {
      span = IsoDuration.read(duration);
      if (span.isEmpty()) {
        return invalid(answer, "duration", duration);
      }
      String shown = DateText.of(span.get());
      answer.add("Duration: " + shown, element("duration", shown));
    }
    String period = line.getOptionValue("period");
    if (period != null) {
      Optional<IsoInterval> interval = IsoInterval.read(period, now);
      if (interval.isEmpty()) {
        return invalid(answer, "interval", period);
      }
      add(answer, text.of(interval.get().start()), text.of(interval.get().end()));
    }
    if (date.isPresent() && span.isPresent()) {
      date = date.get().plus(span.get());
      if (date.isEmpty()) {
        return answer.fail(
            ExitCode.SOFTWARE, "Unable to calculate ending time of " + given + " plus " + duration);
      }
      String shown = text.withOffset().of(date.get());
      answer.add("Duration ends at: " + shown, element("duration_ends", shown));
    }
    String expected = line.getOptionValue("expected");
    boolean differs =
        expected != null && date.filter(d -> !text.of(d).equalsIgnoreCase(expected)).isPresent();
    return answer.end(differs ? ExitCode.ERROR : ExitCode.OK);
  }

  private static IsoDateTime now() {
    Instant now = Instant.now();
    int offset = ZoneId.systemDefault().getRules().getOffset(now).getTotalSeconds();
    return IsoDateTime.ofEpochSecond(now.getEpochSecond(), offset);
  }

  private static ExitCode invalid(TextOrXmlOutput answer, String what, String text)
      throws AdminException {
    return answer.fail(ExitCode.INVALID_PARAMETER, "Invalid " + what + " specified: " + text);
  }

  private static void add(TextOrXmlOutput answer, String start, String end) {
    answer.add(
        "Period: " + start + " to " + end,
        Element.of("period").plus(element("start", start)).plus(element("end", end)));
  }

  private static Element element(String name, String text) {
    return Element.builder(name).text(text).build();
  }
}
