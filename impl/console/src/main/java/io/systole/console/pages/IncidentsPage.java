package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.incidents.Incident;
import io.systole.admin.incidents.Incidents;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.status.ServiceStates;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.TimeSpan;
import io.systole.admin.timeline.Timeline;
import io.systole.console.http.RequestFields;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The pages of the incidents: their list, and the phases and events of each. */
final class IncidentsPage {
  private static final ImmutableMap<Long, String> SPANS =
      ImmutableMap.of(1L, "hour", 24L, "24 hours", 168L, "7 days", 720L, "30 days");
  private static final long DEFAULT_HOURS = 24;
  private static final int MAX_EVENTS = 200;

  private final PageRequest visit;
  private final Duration span;
  private final Instant end = Instant.now();

  IncidentsPage(PageRequest visit) {
    this.visit = visit;
    span =
        Duration.ofHours(
            Optional.ofNullable(Longs.tryParse(visit.value("hours")))
                .filter(SPANS::containsKey)
                .orElse(DEFAULT_HOURS));
  }

  Page page() throws AdminException {
    Incidents found = EventListRenderer.incidents(visit.session(), span);
    String id = visit.value("id");
    if (id.isEmpty()) {
      return Page.live("Incidents", list(found));
    }
    Incident one =
        found
            .withId(id)
            .orElseThrow(() ->
                new AdminException(
                    AdminException.Kind.NO_SUCH,
                    "there is no such incident in the last " + spanWords(),
                    "Choose a longer time on the page Incidents."));
    return Page.live("Incident", detail(one));
  }

  static Html line(Incident one, Duration span) {
    return all(
        tag(
            "div",
            Widgets.link(
                Links.with("/incidents", "id", one.id(), "hours", Long.toString(span.toHours())),
                Widgets.sentence(one.summary())),
            tag(
                "p.quiet",
                Widgets.time(one.noticed()),
                one.outages().stream().limit(3).map(outage -> " · " + outage(outage)))),
        isOpen(one)
            ? Widgets.state(StateColor.DOWN, "open")
            : one.tasks().isEmpty()
                ? Widgets.state(StateColor.GOOD, "recovered")
                : Widgets.state(StateColor.WARNING, "needs a person"));
  }

  private static boolean isOpen(Incident one) {
    return one.outages().stream().anyMatch(outage -> outage.state() == Incident.State.STILL_DOWN);
  }

  static String outage(Incident.Outage outage) {
    return outage.state() == Incident.State.RESTORED && !outage.unobserved()
        ? outage.service() + " was down for " + Widgets.duration(outage.millis().orElseThrow())
        : outage.text();
  }

  private String spanWords() {
    return Objects.requireNonNull(SPANS.get(span.toHours()));
  }

  private Html list(Incidents found) throws AdminException {
    List<Incident> incidents = found.incidents();
    StateColor tone =
        incidents.isEmpty()
            ? StateColor.GOOD
            : incidents.stream().anyMatch(IncidentsPage::isOpen)
                ? StateColor.DOWN
                : StateColor.WARNING;
    return all(
        Widgets.answer(
            tone,
            (incidents.isEmpty() ? "No incident" : Widgets.count(incidents.size(), "incident"))
                + " in the last "
                + spanWords()
                + ".",
            incidents.stream()
                .findFirst()
                .map(one -> "The latest: " + Widgets.sentence(one.summary())),
            all(
                SPANS.entrySet().stream()
                    .map(one ->
                        tag(
                            one.getKey() == span.toHours() ? "a.button.primary" : "a.button",
                            attr(
                                "href", Links.with("/incidents", "hours", one.getKey().toString())),
                            "Last ",
                            one.getValue())),
                Widgets.button(PastStatusPage.PATH, "Look back"))),
        found.gaps().stream()
            .limit(Widgets.MAX_ITEMS)
            .map(gap ->
                tag("p.notice.tone-warning", gap.node(), ": ", Widgets.sentence(gap.reason()))),
        when(
            !incidents.isEmpty(),
            Widgets.card("Incidents", Widgets.rows(incidents, "", one -> line(one, span)))),
        strips(incidents));
  }

  private Html strips(List<Incident> incidents) throws AdminException {
    TimeSpan shown = new TimeSpan(end.minus(span), end);
    return new OutageChart(shown, EventListRenderer.recordedSince(visit.session(), shown))
        .card(
            visit.now().states().services().stream()
                .filter(one -> !one.fenceDevice())
                .map(ServiceStates.Service::id)
                .toList(),
            incidents.stream().flatMap(one -> one.outages().stream()).toList());
  }

  private static Html change(Timeline.Event change) {
    return Widgets.card(
        "Change before it",
        all(
            tag("p", change.text(), " ", tag("span.quiet", Widgets.time(change.time()))),
            tag("pre", String.join("\n", EventTexts.details(change.facts())))));
  }

  private static Html detail(Incident one) {
    return all(
        Widgets.answer(
            isOpen(one)
                ? StateColor.DOWN
                : one.tasks().isEmpty() ? StateColor.GOOD : StateColor.WARNING,
            Widgets.sentence(one.summary()),
            all(
                Widgets.time(one.noticed()),
                one.outages().stream()
                    .limit(Widgets.MAX_ITEMS)
                    .map(outage -> " · " + outage(outage)),
                " · ",
                tag("code", one.id())),
            Widgets.button("/incidents", "All incidents")),
        when(
            !one.tasks().isEmpty(),
            Widgets.card(
                "Still to do",
                Widgets.rows(
                    one.tasks(),
                    "",
                    task ->
                        all(
                            tag("div", Widgets.sentence(task.problem())),
                            tag("pre", task.remedy()))))),
        one.change().map(IncidentsPage::change),
        FailedOperationsHtml.outputs(one.events()),
        Widgets.card(
            "Recovery",
            all(
                Widgets.picture("The phases of the recovery", one.chart().svg()),
                one.outages().stream()
                    .filter(outage -> !outage.shares().isEmpty())
                    .limit(Widgets.MAX_ITEMS)
                    .map(outage -> tag("p.quiet", outage.service(), ": ", outage.sharesText())))),
        PastStatusPage.plans(one.plans()),
        causes(one));
  }

  private static Html causes(Incident one) {
    Map<String, Timeline.Event> byId = new TreeMap<>();
    one.events().forEach(event -> byId.put(event.id(), event));
    return Widgets.cardWith(
        "Chain of causes",
        when(
            one.events().size() > MAX_EVENTS,
            tag("span.quiet", MAX_EVENTS, " of ", one.events().size(), " events")),
        Widgets.table(
            "Events",
            List.of("After", "Node", "Level", "Event"),
            one.events().stream()
                .limit(MAX_EVENTS)
                .map(event ->
                    tag(
                        "tr",
                        attr("id", "event-" + event.id()),
                        Widgets.cells(
                            Widgets.duration(
                                Duration.between(one.noticed(), event.time()).toMillis()),
                            Widgets.nodeLink(event.node()),
                            Widgets.state(
                                EventListRenderer.tone(event.level()),
                                StateLabels.of(event.level())),
                            all(
                                EventListRenderer.text(event),
                                EventListRenderer.output(event),
                                event
                                    .cause()
                                    .map(byId::get)
                                    .map(cause ->
                                        tag(
                                            "p.quiet",
                                            "because: ",
                                            Widgets.link(
                                                "#event-" + RequestFields.encode(cause.id()),
                                                EventTexts.brief(cause.facts()))))))))));
  }
}
