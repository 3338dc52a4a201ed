package io.systole.tools.report;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.admin.incidents.Incident;
import io.systole.admin.incidents.Incidents;
import io.systole.admin.pictures.TimeChart;
import io.systole.admin.snapshots.Source;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.Timeline;
import io.systole.kernel.PlainText;
import io.systole.tools.command.Context;
import io.systole.tools.command.PictureFileOption;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;

/** {@code systole incidents}: lists failures, their recovery, and the downtime of services. */
public final class IncidentsCommand implements ReadingCommand<Incidents> {

  private static final String FROM = "168h";

  /** The most rows per section, such as "Phases", when all incidents are listed. */
  private static final int MAX_ROWS = 30;

  @Override
  public Usage usage() {
    return new Usage(
            "incidents", "[N]", "List failures, their recovery and how long services were down")
        .description(
            "Shows for each incident what failed, each phase of the recovery, how long"
                + " each service was down, and what still needs a person. The newest one"
                + " has the number 1. With N it shows that one with all its events. N is a number,"
                + " or the id of an incident, which never changes.")
        .example("", "lists those of the last seven days")
        .example("1 --picture outage.svg", "draws the newest one")
        .options(ReportOptions.ofJournals(FROM))
        .option(PictureFileOption.option("Draw incident N (default: 1) there, as SVG."));
  }

  @Override
  public Class<Incidents> result() {
    return Incidents.class;
  }

  @Override
  public Incidents ask(Context context, CommandLine line) throws AdminException {
    boolean one = !line.getArgList().isEmpty();
    String word = one ? context.oneArgument(line, "N") : "1";
    // An incident that is named by its id may be older than seven days, so search since 1970.
    String from = Ints.tryParse(word) == null ? "1970-01-02" : FROM;
    Incidents all = Incidents.read(context, ReportOptions.read(context, line, from));
    if (PictureFileOption.isAsked(line)) {
      PictureFileOption.write(line, all.only(word).incidents().getFirst().chart().svg());
    }
    return one ? all.only(word) : all;
  }

  @Override
  public void print(Context context, CommandLine line, Incidents result) {
    Terminal terminal = context.terminal();
    boolean whole = !line.getArgList().isEmpty();
    TimelineCommand.warn(context, result.gaps());
    if (result.incidents().isEmpty()) {
      terminal.line("No incident is recorded in this span of time.");
    }
    for (Incident incident : result.incidents()) {
      if (incident.number() > 1 && !whole) {
        terminal.line("");
      }
      print(terminal, incident, whole ? Integer.MAX_VALUE : MAX_ROWS);
      if (whole) {
        List<String> events = new Timeline(incident.events(), ImmutableList.of()).lines();
        section(terminal, "Events", events, events.size());
      }
    }
  }

  private static void print(Terminal terminal, Incident incident, int rows) {
    terminal.line(
        "Incident "
            + incident.number()
            + " at "
            + EventTexts.TIME.format(incident.noticed())
            + ": "
            + incident.summary());
    terminal.line("  Id: " + incident.id());
    section(
        terminal,
        "Change before it",
        incident.change().map(one -> lines(incident, one)).orElse(List.of()),
        rows);
    List<String> outages = incident.outages().stream().map(IncidentsCommand::text).toList();
    section(
        terminal, "Services", outages.isEmpty() ? List.of("none was interrupted") : outages, rows);
    section(
        terminal,
        "Phases",
        incident.phases().stream().map(one -> text(incident, one)).toList(),
        rows);
    section(
        terminal,
        "Plans (explain one with: systole why NAME --at TIME)",
        incident.plans().stream().map(IncidentsCommand::text).toList(),
        rows);
    section(
        terminal,
        "Needs a person",
        incident.tasks().stream().map(task -> task.problem() + "; " + task.remedy()).toList(),
        rows);
  }

  private static void section(Terminal terminal, String title, List<String> lines, int most) {
    if (!lines.isEmpty()) {
      terminal.line("  " + title + ":");
      lines.stream()
          .limit(most)
          .flatMap(String::lines)
          .forEach(text -> terminal.line("    " + text));
    }
    if (lines.size() > most) {
      terminal.line(
          "    and " + (lines.size() - most) + " more; give the incident's number for all");
    }
  }

  private static String text(Source plan) {
    return EventTexts.TIME.format(plan.time())
        + PlainText.line(
            " " + plan.name() + " of " + plan.dc() + ": " + plan.inWords().stepsText());
  }

  private static List<String> lines(Incident incident, Timeline.Event change) {
    long before = Duration.between(change.time(), incident.noticed()).toMillis();
    return Stream.concat(
            Stream.of(TimeChart.duration(before) + " earlier: " + change.text()),
            EventTexts.details(change.facts()).stream().map("  "::concat))
        .toList();
  }

  private static String text(Incident.Outage outage) {
    String length =
        outage.state() == Incident.State.STILL_DOWN
            ? outage.service() + " is down since " + EventTexts.TIME.format(outage.since())
            : outage.text();
    boolean counted = outage.unobserved() && outage.longestMillis().isPresent();
    return length
        + (outage.undetectedMillis() == 0 || counted
            ? ""
            : ", plus at most "
                + TimeChart.duration(outage.undetectedMillis())
                + " until it was noticed")
        + (outage.shares().isEmpty() ? "" : "\n  of which: " + outage.sharesText());
  }

  private static String text(Incident incident, Incident.Phase phase) {
    long offset = Duration.between(incident.noticed(), phase.begin()).toMillis();
    return Strings.padStart(
            (offset < 0 ? "-" : "+") + TimeChart.duration(Math.abs(offset)), 12, ' ')
        + "  "
        + phase.label()
        + ": "
        + TimeChart.duration(phase.millis())
        + phase.failure().map(reason -> ", failed (" + reason + ")").orElse("");
  }
}
