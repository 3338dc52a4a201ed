package io.systole.console.pages;

import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.TimeSpan;
import io.systole.admin.timeline.Timeline;
import io.systole.admin.timeline.TimelineScope;
import io.systole.console.http.RequestFields;
import io.systole.kernel.PlainText;
import io.systole.node.journal.ClusterEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Renders failed operations, each with the output of its agent. */
final class FailedOperationsHtml {
  /** The most failures whose agent output is shown. Each output costs a request to a node. */
  private static final int MAX_OUTPUTS = 6;

  private static final long MAX_BYTES = 2_000_000;

  /**
   * How long before a failure's recorded time the journal search begins. The CIB records only whole
   * seconds, and may record the start of the failed operation instead of its end.
   */
  private static final Duration EARLIER = Duration.ofSeconds(1);

  private static final Duration LATER = Duration.ofDays(1);

  private FailedOperationsHtml() {}

  static Html of(PageRequest visit, List<ClusterStatus.Failure> failures) {
    List<ClusterStatus.Failure> newest =
        failures.stream()
            .sorted(
                Comparator.comparing(
                        (ClusterStatus.Failure one) -> one.time().orElse(Instant.EPOCH))
                    .reversed())
            .toList();
    return Widgets.rows(
        newest,
        "",
        one ->
            tag(
                "div.failure",
                tag(
                    "p",
                    "The ",
                    one.noun(),
                    " of ",
                    Widgets.serviceLink(one.resource()),
                    " failed on ",
                    Widgets.nodeLink(one.node()),
                    " ",
                    Widgets.state(StateColor.DOWN, one.result()),
                    " ",
                    one.time().map(time -> tag("span.quiet", Widgets.time(time)))),
                when(
                    !one.reason().isEmpty(),
                    tag("p", tag("code", visit.now().redacted(one.reason())))),
                one.time()
                    .filter(_ -> visit.isLive() && newest.indexOf(one) < MAX_OUTPUTS)
                    .map(time ->
                        visit.later(
                            Links.with(
                                "/parts/output",
                                "resource",
                                one.resource(),
                                "operation",
                                one.operation(),
                                "node",
                                one.node(),
                                "time",
                                Long.toString(time.getEpochSecond()))))));
  }

  /** Renders the agent's output for one failure, from the journal of the failure's node. */
  static Html output(Session session, RequestFields asked) throws AdminException {
    String node = asked.required("node");
    String resource = Links.configured(asked.required("resource"));
    String operation = asked.required("operation");
    String seconds = asked.required("time");
    if (!seconds.matches("[0-9]{1,11}")) {
      throw AdminException.usage("the field 'time' is no number of seconds", "");
    }
    Instant time = Instant.ofEpochSecond(Long.parseLong(seconds));
    // A remote node's operations are in the journal of the node that had its connection.
    List<String> nodes = session.members().contains(node) ? List.of(node) : List.of();
    Timeline timeline =
        Timeline.read(
            session,
            new TimelineScope(
                new TimeSpan(time.minus(EARLIER), time.plus(LATER)),
                nodes,
                List.of(),
                MAX_BYTES,
                false));
    return failed(timeline.events())
        .filter(one -> !one.call().copied())
        .filter(one ->
            one.node().equals(node)
                && Links.configured(one.resource()).equals(resource)
                && one.operation().equals(operation))
        .findFirst()
        .map(one ->
            one.result().output().isEmpty()
                ? tag("p.quiet", "The agent printed no error.")
                : output(one))
        .orElseGet(() ->
            tag(
                "p.quiet",
                timeline.gaps().stream()
                    .findFirst()
                    .map(gap ->
                        "The output of the agent is on "
                            + gap.node()
                            + ", but "
                            + Widgets.sentence(gap.reason()))
                    .orElse("No journal has the output of the agent.")));
  }

  /** The card with the agents' outputs in an incident. Equal outputs are shown once. */
  static Html outputs(List<Timeline.Event> events) {
    Set<String> seen = new HashSet<>();
    List<ClusterEvent.OperationEnded> shown =
        failed(events)
            .filter(one -> !one.result().output().isEmpty())
            .filter(one -> seen.add(one.result().output()))
            .limit(MAX_OUTPUTS)
            .toList();
    return when(
        !shown.isEmpty(),
        Widgets.card(
            "Output of the agents",
            Widgets.rows(
                shown,
                "",
                one ->
                    tag(
                        "div.failure",
                        tag("p", Widgets.sentence(EventTexts.brief(one))),
                        output(one)))));
  }

  static Html output(ClusterEvent.OperationEnded ended) {
    return tag(
        "pre.output",
        attr("tabindex", 0),
        attr("role", "group"),
        attr("aria-label", "Output of the agent"),
        PlainText.lines(ended.result().output()));
  }

  private static Stream<ClusterEvent.OperationEnded> failed(List<Timeline.Event> events) {
    return events.stream()
        .map(Timeline.Event::facts)
        .filter(ClusterEvent.OperationEnded.class::isInstance)
        .map(ClusterEvent.OperationEnded.class::cast)
        .filter(one -> one.result().failed());
  }
}
