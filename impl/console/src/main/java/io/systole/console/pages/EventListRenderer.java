package io.systole.console.pages;

import static io.systole.console.pages.Html.tag;

import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.incidents.Incident;
import io.systole.admin.incidents.Incidents;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.StepTexts;
import io.systole.admin.timeline.TimeSpan;
import io.systole.admin.timeline.Timeline;
import io.systole.admin.timeline.TimelineScope;
import io.systole.kernel.Task;
import io.systole.node.journal.ClusterEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Renders lists from the event journals. Reading the journals asks all nodes and may wait for a
 * lost node, so a page loads these lists by a separate request.
 */
final class EventListRenderer {
  private static final int MAX_RECENT = 5;

  /** The most bytes that one request reads from the journals of all nodes. */
  private static final long MAX_BYTES = 8_000_000;

  private static final long MAX_RECENT_BYTES = 500_000;
  private static final Duration DAY = Duration.ofDays(1);

  private EventListRenderer() {}

  static Html recent(Session session) throws AdminException {
    List<Timeline.Event> events =
        Timeline.read(session, selection(DAY, MAX_RECENT_BYTES)).events().reverse();
    return Widgets.rows(
        events.stream().filter(EventListRenderer::isNews).limit(MAX_RECENT).toList(),
        "Nothing has happened in the last 24 hours.",
        event -> tag("div", tag("p", text(event)), tag("p.quiet", Widgets.time(event.time()))));
  }

  static Html outages(Session session, String service) throws AdminException {
    Duration span = DAY.multipliedBy(7);
    List<Incident> own =
        incidents(session, span).incidents().stream()
            .filter(
                one -> one.outages().stream().anyMatch(outage -> outage.service().equals(service)))
            .toList();
    return Widgets.rows(
        own,
        "It had no incident in the last 7 days.",
        one ->
            Html.all(
                IncidentsPage.line(one, span),
                one.events().stream()
                    .map(EventListRenderer::output)
                    .filter(text -> !text.isEmpty())
                    .findFirst()));
  }

  static Incidents incidents(Session session, Duration span) throws AdminException {
    return Incidents.read(session, selection(span, MAX_BYTES));
  }

  /**
   * The start of the part of {@code span} that this node's event journal covers. If the journal has
   * no events at all, nothing is covered, and the result is the end of the span.
   */
  static Instant recordedSince(Session session, TimeSpan span) throws AdminException {
    List<String> self = List.of(session.configuration().node().value());
    TimelineScope earlier =
        new TimelineScope(
            new TimeSpan(Instant.EPOCH, span.from()), self, List.of(), MAX_RECENT_BYTES, false);
    if (!Timeline.read(session, earlier).events().isEmpty()) {
      return span.from();
    }
    return Timeline.read(session, new TimelineScope(span, self, List.of(), MAX_BYTES, false))
        .events()
        .stream()
        .findFirst()
        .map(Timeline.Event::time)
        .orElse(span.to());
  }

  /** The text of an event for people, without the notation that is meant for scripts. */
  static String text(Timeline.Event event) {
    return Widgets.sentence(
        switch (event.facts()) {
          case ClusterEvent.OperationEnded one ->
              EventTexts.brief(one) + " (" + EventTexts.result(one.result()) + ")";
          case ClusterEvent.FencingRequested one -> EventTexts.brief(one);
          case ClusterEvent.Decided one -> "Planned: " + StepTexts.plain(one.text());
          case ClusterEvent.ViewChanged one when !one.joined().isEmpty() && one.quorate() ->
              EventTexts.brief(one);
          default -> event.text();
        });
  }

  static Html output(Timeline.Event event) {
    return event.facts() instanceof ClusterEvent.OperationEnded one
            && !one.result().output().isEmpty()
        ? tag("details", tag("summary", "Output of the agent"), FailedOperationsHtml.output(one))
        : Html.NONE;
  }

  static StateColor tone(Timeline.Level level) {
    return switch (level) {
      case INFO -> StateColor.NEUTRAL;
      case WARN -> StateColor.WARNING;
      case ERROR -> StateColor.DOWN;
    };
  }

  /** Whether the overview lists an event. Ordinary plans are too frequent to be listed. */
  private static boolean isNews(Timeline.Event event) {
    return event.level() != Timeline.Level.INFO
        || switch (event.facts()) {
          case ClusterEvent.Decided _ -> false;
          case ClusterEvent.OperationEnded one -> Task.of(one.operation()) != Task.NOTIFY;
          case ClusterEvent.ViewChanged view -> !view.joined().isEmpty() || !view.quorate();
          default -> true;
        };
  }

  private static TimelineScope selection(Duration span, long maxBytes) {
    Instant now = Instant.now();
    return new TimelineScope(
        new TimeSpan(now.minus(span), now), List.of(), List.of(), maxBytes, false);
  }
}
