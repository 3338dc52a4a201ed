package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import io.systole.admin.incidents.Incident;
import io.systole.admin.timeline.TimeSpan;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A chart of the outages of each service on one time axis. The times between outages are not drawn
 * green, because no event journal proves that a service was healthy.
 *
 * @param recorded the time at which the event journal begins; the chart is empty before it
 */
record OutageChart(TimeSpan span, Instant recorded) {
  /** The width of a strip in SVG units. An outage is at least one unit wide, to be visible. */
  private static final long UNITS = 420;

  private static final ImmutableList<Duration> STEPS =
      ImmutableList.of(
          Duration.ofMinutes(15), Duration.ofHours(6), Duration.ofDays(1), Duration.ofDays(6));
  private static final int MAX_STEPS = 7;

  Html card(List<String> services, List<Incident.Outage> all) {
    ImmutableListMultimap<String, Incident.Outage> outages =
        Multimaps.index(all, Incident.Outage::service);
    // Extend the chart to outages that other nodes recorded before this node's journal began.
    Instant since = all.stream().map(Incident.Outage::earliest).reduce(recorded, Comparators::min);
    return Widgets.cardWith(
        "Outages by service",
        tag(
            "span.quiet",
            services.size() > Widgets.MAX_ITEMS
                ? Widgets.MAX_ITEMS + " of " + services.size() + " services. "
                : "",
            "Outages are red.",
            when(since.isAfter(span.from()), " The records begin ", Widgets.time(since), ".")),
        services.isEmpty()
            ? Widgets.empty("There is no service yet.")
            : tag(
                "div.strips",
                services.stream()
                    .sorted(Comparator.comparing(id -> !outages.containsKey(id)))
                    .limit(Widgets.MAX_ITEMS)
                    .map(id -> row(id, outages.get(id), since)),
                axis()));
  }

  private Html row(String service, List<Incident.Outage> outages, Instant since) {
    return all(
        Widgets.serviceLink(service),
        tag(
            "svg.strip",
            attr("viewBox", "0 0 " + UNITS + " 1"),
            attr("preserveAspectRatio", "none"),
            attr("role", "img"),
            attr("aria-label", Widgets.count(outages.size(), "outage")),
            bar(
                "rect.tone-neutral",
                since,
                Duration.between(since, span.to()).toMillis(),
                "no recorded outage"),
            ticks().map(time -> tag("path", attr("d", "M" + place(time) + " 0v1"))),
            outages.stream()
                .map(one ->
                    bar("rect.tone-down", one.earliest(), millis(one), IncidentsPage.outage(one)))),
        outages.isEmpty() ? tag("span.quiet", "none") : tag("span", total(outages)));
  }

  private String total(List<Incident.Outage> outages) {
    if (outages.stream()
        .anyMatch(one -> one.state() == Incident.State.ENDED && one.atMostMillis().isEmpty())) {
      return "unknown";
    }
    boolean exact =
        outages.stream().noneMatch(one -> one.unobserved() || one.atMostMillis().isPresent());
    return (exact ? "" : "at most ")
        + Widgets.duration(outages.stream().mapToLong(this::millis).sum());
  }

  private Html bar(String selector, Instant from, long millis, String title) {
    long left = Math.min(UNITS - 1, place(from));
    return tag(
        selector,
        attr("x", left),
        attr("width", Math.max(1, place(from.plusMillis(millis)) - left)),
        attr("height", 1),
        tag("title", title));
  }

  private Html axis() {
    boolean days = step().toDays() > 0;
    DateTimeFormatter brief =
        DateTimeFormatter.ofPattern(days ? "d MMM" : "HH:mm 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    return tag(
        "small.axis",
        ticks()
            .map(time ->
                tag(
                    "span",
                    time.equals(span.to())
                        ? tag("span", "now")
                        : tag(
                            "time",
                            attr("datetime", time.truncatedTo(ChronoUnit.SECONDS)),
                            attr("data-brief", days ? "day" : "minute"),
                            brief.format(time)))));
  }

  private Stream<Instant> ticks() {
    return Stream.iterate(span.from(), time -> !time.isAfter(span.to()), time -> time.plus(step()));
  }

  private Duration step() {
    return STEPS.stream()
        .filter(one -> length().dividedBy(one) <= MAX_STEPS)
        .findFirst()
        .orElse(length());
  }

  private Duration length() {
    return Duration.between(span.from(), span.to());
  }

  private long place(Instant time) {
    return Math.clamp(
        Duration.between(span.from(), time).toMillis() * UNITS / length().toMillis(), 0, UNITS);
  }

  private long millis(Incident.Outage outage) {
    return outage.state() == Incident.State.STILL_DOWN
        ? Math.max(0, Duration.between(outage.earliest(), span.to()).toMillis())
        : outage.longestMillis().orElse(0);
  }
}
