package io.systole.simulation.calls;

import io.systole.simulation.calls.Incident.Kind;
import java.util.stream.Stream;

/** Checks that the refresh of a healthy cluster at rest causes nothing but probes. */
record RefreshCheck(Chronicle run) {
  /** A call so long after a refresh is its result. A pause so long before it is rest. */
  private static final long NEAR_MILLIS = 20_000;

  Stream<Finding> findings() {
    return run.spans(Kind.CLEANUP)
        .filter(refresh -> !refresh.isOpen() && isHealthy(refresh) && isOnlyCause(refresh))
        .flatMap(refresh ->
            changes(refresh.widened(0, NEAR_MILLIS))
                .limit(1)
                .map(call ->
                    Rule.REFRESH_ONLY_PROBES.broken(call, "follows the refresh " + refresh)));
  }

  /** A refresh also erases failures, which may have kept a resource from its node. */
  private boolean isHealthy(Span refresh) {
    Span before = new Span(0, refresh.until() + NEAR_MILLIS);
    return !run.any(before, Kind.FAILURE, Kind.TURMOIL, Kind.NO_QUORUM, Kind.EXECUTOR_RESTART)
        && run.spans(Kind.UNFENCED)
            .noneMatch(lost -> lost.until() > lost.from() && lost.overlaps(before))
        && run.operations()
            .noneMatch(call -> call.result() == Call.Result.FAILED && call.span().overlaps(before));
  }

  private boolean isOnlyCause(Span refresh) {
    Span near = refresh.widened(NEAR_MILLIS, NEAR_MILLIS);
    Span before = new Span(near.from(), refresh.from());
    return run.operations().noneMatch(call -> call.span().overlaps(before))
        && !run.any(near, Kind.EDIT, Kind.DAEMON_RESTART)
        && run.spans(Kind.AWAY)
            .noneMatch(away -> near.contains(away.from()) || near.contains(away.until()));
  }

  private Stream<Call> changes(Span within) {
    return run.operations().filter(call -> !call.is("probe") && within.contains(call.begin()));
  }
}
