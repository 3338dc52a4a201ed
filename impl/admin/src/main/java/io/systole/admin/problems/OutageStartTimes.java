package io.systole.admin.problems;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.incidents.Incident;
import io.systole.admin.incidents.Incidents;
import io.systole.admin.timeline.TimeSpan;
import io.systole.admin.timeline.Timeline;
import io.systole.admin.timeline.TimelineScope;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Reads from the event journals when each outage began. The CIB loses that time when the node is
 * fenced.
 */
public final class OutageStartTimes {
  private static final Duration SPAN = Duration.ofDays(1);
  private static final long MAX_BYTES = 4_000_000;

  /** The longest wait for the event journals, so that a hung node cannot delay the status. */
  private static final Duration WAIT = Duration.ofSeconds(2);

  private OutageStartTimes() {}

  /** Adds to the problems the start time of each outage that the journals have recorded. */
  public static ImmutableList<Problem> added(
      ImmutableList<Problem> problems, Session session, ClusterState cluster) {
    if (problems.stream().noneMatch(one -> one.kind() == Problem.Kind.DOWN)) {
      return problems;
    }
    Instant now = Instant.now();
    Map<String, Instant> begun =
        CompletableFuture.supplyAsync(() -> read(session, cluster, now), Thread::startVirtualThread)
            .completeOnTimeout(Map.of(), WAIT.toMillis(), TimeUnit.MILLISECONDS)
            .join();
    return Problems.withBeginnings(problems, begun, now);
  }

  private static Map<String, Instant> read(Session session, ClusterState cluster, Instant now) {
    List<String> online =
        cluster.nodes().stream()
            .filter(one -> one.isMember() && one.online())
            .map(Node::name)
            .toList();
    TimelineScope selection =
        new TimelineScope(new TimeSpan(now.minus(SPAN), now), online, List.of(), MAX_BYTES, false);
    Map<String, Instant> begun = new HashMap<>();
    try {
      for (Incident incident :
          Incidents.of(Timeline.read(session, selection), Optional.of(cluster)).incidents()) {
        incident.outages().stream()
            .filter(one -> one.state() == Incident.State.STILL_DOWN)
            .forEach(one -> begun.putIfAbsent(one.service(), one.since()));
      }
      return Map.copyOf(begun);
    } catch (AdminException e) {
      // Users who are restricted by access lists are not allowed to read the journals.
      return Map.of();
    }
  }
}
