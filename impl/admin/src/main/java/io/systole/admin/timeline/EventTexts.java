package io.systole.admin.timeline;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Strings;
import com.google.common.primitives.Ints;
import io.systole.admin.timeline.Timeline.Level;
import io.systole.agents.AgentResult;
import io.systole.cib.values.Score;
import io.systole.node.journal.ClusterEvent;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Describes events in readable text. Do not reword texts that go to logs: scripts parse them. */
public final class EventTexts {

  /** The form of times in logs and timelines. */
  public static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private static final String INDENT = "    ";

  private EventTexts() {}

  /** A few words that name an event as the cause of another. */
  public static String brief(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.ConfigurationChanged change ->
          "the configuration changed to version " + change.version();
      case ClusterEvent.ViewChanged view -> String.join(", ", view.joined()) + " joined";
      case ClusterEvent.NodeLeft left -> left.node() + (left.expected() ? " left" : " was lost");
      case ClusterEvent.AllNodesLost _ -> "all nodes were lost";
      case ClusterEvent.Decided decided -> "the plan: " + StepTexts.plain(decided.text());
      case ClusterEvent.FencingRequested request -> request.target() + " had to be fenced";
      case ClusterEvent.FencingEnded fencing ->
          fencing.succeeded()
              ? fencing.target() + " was fenced"
              : "the fencing of " + fencing.target() + " failed";
      case ClusterEvent.FailureTolerated one -> brief(one.failure()) + ", and was tried again";
      case ClusterEvent.OperationEnded one ->
          lenientFormat(
              "the %s of %s %s on %s",
              one.isProbe() ? "probe" : (one.call().round() + " " + one.operation()).strip(),
              one.resource(),
              one.result().failed() ? "failed" : "ended",
              one.node());
      default -> sentence(event);
    };
  }

  /** A result in words, with the agent's reason. */
  public static String result(ClusterEvent.Result result) {
    return AgentResult.describe(result.status(), result.code()) + after(": ", result.reason());
  }

  static List<String> lines(Timeline.Event event, Optional<Timeline.Event> cause) {
    List<String> lines = new ArrayList<>();
    String because =
        cause
            .filter(_ -> event.facts() instanceof ClusterEvent.Decided)
            .map(one -> " [after " + brief(one.facts()) + "]")
            .orElse(event.fromMinority() ? " [seen by a node that was cut off]" : "");
    lines.add(
        lenientFormat(
            "%s %s %s: %s%s",
            TIME.format(event.time()),
            Strings.padEnd(event.level().name(), 5, ' '),
            source(event),
            event.text().lines().findFirst().orElse(""),
            because));
    event.text().lines().skip(1).forEach(line -> lines.add(INDENT + line));
    details(event.facts()).forEach(line -> lines.add(INDENT + line));
    return lines;
  }

  static Level level(ClusterEvent event) {
    if (event instanceof ClusterEvent.ProblemLogged problem) {
      return problem.severe() ? Level.ERROR : Level.WARN;
    }
    boolean bad =
        switch (event) {
          case ClusterEvent.NodeLeft left -> !left.expected();
          case ClusterEvent.OperationEnded operation -> operation.result().failed();
          case ClusterEvent.FailureTolerated _ -> true;
          case ClusterEvent.FencingEnded fencing -> !fencing.succeeded();
          case ClusterEvent.HealthChanged health -> !health.color().equals("green");
          case ClusterEvent.RevertDecided revert -> !revert.down().isEmpty();
          case ClusterEvent.NodeStarted start -> start.lastRun().isPresent();
          case ClusterEvent.EventsDropped _, ClusterEvent.AllNodesLost _ -> true;
          default -> false;
        };
    return bad ? Level.WARN : Level.INFO;
  }

  static String sentence(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.ConfigurationChanged change ->
          (change.origin().isEmpty()
                  ? "receives the configuration of version "
                  : change.user() + " changes the configuration to version ")
              + change.version();
      case ClusterEvent.ViewChanged view ->
          lenientFormat(
              "view %s: %s of %s%s%s",
              view.view(),
              view.members(),
              view.nodes(),
              view.quorate() ? "" : ", no quorum",
              view.joined().isEmpty() ? "" : "; " + brief(view));
      case ClusterEvent.NodeStarted start ->
          start.node()
              + " started"
              + (start.lastRun().isEmpty() ? "" : "; it had not stopped in order");
      case ClusterEvent.AllNodesLost lost ->
          brief(lost)
              + ", at an unknown time after "
              + TIME.format(lost.lastSign())
              + interrupted(lost.interrupted());
      case ClusterEvent.NodeStopping stop -> stop.node() + " began to shut down";
      case ClusterEvent.NodeLeft left -> brief(left) + interrupted(left.interrupted());
      case ClusterEvent.Decided decided -> "plans: " + StepTexts.plain(decided.text());
      case ClusterEvent.OperationEnded operation -> operation(operation);
      case ClusterEvent.FailureTolerated one ->
          lenientFormat(
              "%s; tolerated, %s of %s",
              operation(one.failure()),
              one.failures(),
              Score.text(Ints.saturatedCast(one.limit())));
      case ClusterEvent.FailureCleared cleared ->
          "the failure of " + cleared.resource() + " on " + cleared.node() + " was cleared";
      case ClusterEvent.FencingRequested request ->
          "has " + request.target() + " fenced: " + request.action();
      case ClusterEvent.FencingEnded fencing -> fencing(fencing);
      case ClusterEvent.HealthChanged health ->
          "health of " + health.check() + " is " + health.color() + after(": ", health.reason());
      case ClusterEvent.NodeFoundOff off ->
          off.node()
              + " is off, as shown by "
              + (off.devices().isEmpty() ? "its fencing" : String.join(" and ", off.devices()));
      case ClusterEvent.RevertDecided revert -> revert(revert);
      case ClusterEvent.ProblemLogged problem -> problem.message();
      case ClusterEvent.EventsDropped dropped ->
          dropped.count() + " earlier events are missing, since they could not be stored";
    };
  }

  private static String source(Timeline.Event event) {
    return switch (event.facts()) {
      case ClusterEvent.OperationEnded operation -> "executor@" + operation.node();
      case ClusterEvent.FailureTolerated one -> "executor@" + one.failure().node();
      case ClusterEvent.ConfigurationChanged change when !change.origin().isEmpty() ->
          event.role() + "@" + change.origin();
      default -> event.role() + "@" + event.node();
    };
  }

  /** The lines shown below an event: the changed configuration, or the output of an agent. */
  public static List<String> details(ClusterEvent event) {
    List<String> lines = new ArrayList<>();
    if (event instanceof ClusterEvent.ConfigurationChanged change) {
      lines.addAll(change.difference().lines());
      if (change.omitted() > 0) {
        lines.add("and " + change.omitted() + " more lines; see: systole cib log");
      }
    } else if (event instanceof ClusterEvent.FailureTolerated one) {
      lines.addAll(details(one.failure()));
    } else if (event instanceof ClusterEvent.OperationEnded operation
        && !operation.result().output().equals(operation.result().reason())) {
      operation.result().output().lines().forEach(line -> lines.add("| " + line));
    }
    return lines;
  }

  private static String operation(ClusterEvent.OperationEnded ended) {
    ClusterEvent.Result result = ended.result();
    return lenientFormat(
        "%s_%s_%s: rc %s, status %s, %s ms (%s)%s%s",
        ended.resource(),
        ended.operation(),
        ended.intervalMillis(),
        result.code(),
        result.status(),
        result.tookMillis(),
        result(result),
        after("; ", ended.call().round()),
        ended.call().copied() ? "; copied from the CIB" : "");
  }

  private static String fencing(ClusterEvent.FencingEnded ended) {
    return lenientFormat(
        "fencing of %s %s: %s%s for %s%s",
        ended.target(),
        ended.succeeded() ? "succeeded" : "failed",
        ended.action(),
        after(" by ", ended.executor()),
        ended.client(),
        after("; ", ended.reason()));
  }

  private static String revert(ClusterEvent.RevertDecided revert) {
    String down = String.join(", ", revert.down()) + " did not work at its deadline";
    return switch (revert.outcome()) {
      case KEPT -> "the change stays: all services worked at its deadline";
      case REVERTED -> "the change was reverted: " + down;
      case SUPERSEDED ->
          "the change stays, because a later change followed it"
              + after("; these do not work: ", String.join(", ", revert.down()));
      case NO_HISTORY ->
          "the change stays although " + down + ": no node has the version before it";
    };
  }

  private static String interrupted(List<ClusterEvent.Interruption> all) {
    return after(
        "; this interrupts ",
        String.join(
            ", ", all.stream().map(ClusterEvent.Interruption::service).distinct().toList()));
  }

  private static String after(String separator, String text) {
    return text.isEmpty() ? "" : separator + text;
  }
}
