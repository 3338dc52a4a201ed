package io.systole.admin.incidents;

import com.google.common.collect.ImmutableList;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.Timeline;
import io.systole.node.journal.ClusterEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

final class IncidentDraft {

  final List<Timeline.Event> events = new ArrayList<>();
  final IncidentPhaseCollector phases = new IncidentPhaseCollector();
  final List<Incident.Task> tasks = new ArrayList<>();
  private final List<Downtime> downtimes = new ArrayList<>();

  /** The DC's reason for a fencing. Set only if that fencing is the incident's first event. */
  Optional<String> reason = Optional.empty();

  /** An outage that ends when its last missing resource works again. */
  final class Downtime {

    final Set<ClusterEvent.Interruption> missing = new HashSet<>();
    private final String service;
    private final Instant since;
    private final long undetectedMillis;
    private OptionalLong millis = OptionalLong.empty();

    /** Whether the outage may have ended earlier, by an event that the journals lack. */
    boolean doubted;

    boolean unobserved;

    /** Whether a resource of the service was started, and not only found running. */
    boolean started;

    Downtime(String service, Instant since, long undetectedMillis) {
      this.service = service;
      this.since = since;
      this.undetectedMillis = undetectedMillis;
    }

    IncidentDraft incident() {
      return IncidentDraft.this;
    }

    /** Ends the outage. Clock differences between nodes must not make its length negative. */
    void end(Instant time) {
      millis = OptionalLong.of(Math.max(0, Duration.between(since, time).toMillis()));
    }

    private Incident.Outage outage(AdviceAfterIncident remains) {
      OptionalLong known = doubted ? OptionalLong.empty() : millis;
      Incident.State open =
          millis.isEmpty() && remains.isDown(service)
              ? Incident.State.STILL_DOWN
              : Incident.State.ENDED;
      return new Incident.Outage(
          service,
          since,
          undetectedMillis,
          known.isPresent() ? Incident.State.RESTORED : open,
          known,
          doubted ? millis : OptionalLong.empty(),
          unobserved,
          phases.shares(service, since, known.orElse(0)));
    }

    /** Drops this outage, because the service turned out to have worked all the time. */
    void withdraw() {
      downtimes.remove(this);
    }
  }

  Downtime down(String service, Instant since, long undetectedMillis) {
    Downtime downtime = new Downtime(service, since, undetectedMillis);
    downtimes.add(downtime);
    return downtime;
  }

  void detected(Timeline.Event event, Optional<String> resource, String node, long millis) {
    phases.addDetection(
        new Incident.Phase(
            Incident.DETECTION,
            resource,
            node,
            event.time().minusMillis(millis),
            millis,
            Optional.empty(),
            Optional.empty()));
  }

  Incident finish(int number, AdviceAfterIncident remains, Optional<Timeline.Event> change) {
    ImmutableList<Incident.Outage> outages =
        downtimes.stream().map(one -> one.outage(remains)).collect(ImmutableList.toImmutableList());
    ImmutableList.Builder<Incident.Task> all = ImmutableList.builder();
    outages.stream()
        .filter(outage -> outage.state() == Incident.State.STILL_DOWN)
        .forEach(outage -> all.add(AdviceAfterIncident.ofService(outage.service())));
    return new Incident(
        number,
        events.getFirst().id(),
        events.getFirst().time(),
        summary(),
        phases.filling(outages),
        outages,
        all.addAll(tasks).build(),
        ImmutableList.sortedCopyOf(Comparator.comparing(Timeline.Event::time), events),
        ImmutableList.of(),
        change);
  }

  private String summary() {
    return switch (events.getFirst().facts()) {
      case ClusterEvent.OperationEnded failure ->
          EventTexts.brief(failure) + " (" + EventTexts.result(failure.result()) + ")";
      case ClusterEvent.FailureTolerated one ->
          EventTexts.brief(one) + " (" + EventTexts.result(one.failure().result()) + ")";
      case ClusterEvent.NodeLeft left ->
          fencingBefore(left)
              .map(IncidentDraft::requested)
              .orElseGet(() ->
                  events.stream()
                      .map(Timeline.Event::facts)
                      .filter(facts ->
                          facts instanceof ClusterEvent.NodeLeft
                              || facts instanceof ClusterEvent.NodeFoundOff)
                      .map(EventTexts::brief)
                      .distinct()
                      .collect(Collectors.joining(", ")));
      case ClusterEvent.FencingEnded fencing -> requested(fencing);
      case ClusterEvent.FencingRequested request ->
          EventTexts.brief(request) + reason.map(text -> ": " + text).orElse("");
      case ClusterEvent other -> EventTexts.brief(other);
    };
  }

  /**
   * Finds a successful fencing that a client other than the DC began before the node was lost. The
   * journal may record the fencing's result after the node's loss.
   */
  private Optional<ClusterEvent.FencingEnded> fencingBefore(ClusterEvent.NodeLeft left) {
    return events.stream()
        .map(Timeline.Event::facts)
        .filter(ClusterEvent.FencingEnded.class::isInstance)
        .map(ClusterEvent.FencingEnded.class::cast)
        .filter(one ->
            one.succeeded()
                && one.target().equals(left.node())
                && !one.client().startsWith("controller@")
                && !one.started().isAfter(events.getFirst().time()))
        .findFirst();
  }

  private static String requested(ClusterEvent.FencingEnded fencing) {
    return EventTexts.brief(fencing) + " (requested by " + fencing.client() + ")";
  }
}
