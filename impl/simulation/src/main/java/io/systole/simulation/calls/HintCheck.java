package io.systole.simulation.calls;

import io.systole.simulation.calls.Incident.Kind;
import java.util.List;
import java.util.stream.Stream;

/** Checks that the failure of a watched resource does not wait for the interval of its monitor. */
record HintCheck(Chronicle run) {
  private static final long PATIENCE_MILLIS = 100;

  /** A restarted daemon needs a while to get the list of watches, or to connect again. */
  private static final long RESTART_MILLIS = 30_000;

  Stream<Finding> findings() {
    return run.services()
        .filter(service -> service.is(Service.Trait.WATCHED))
        .flatMap(service ->
            run.spans(service.id(), Kind.FAILURE)
                .map(Span::from)
                .filter(moment -> wasWatched(service, moment) && !isLookedAt(service, moment))
                .map(moment ->
                    Rule.CRASH_NOTICED.broken(
                        moment, service.id() + " breaks, and no monitor runs")));
  }

  private boolean isLookedAt(Service service, long moment) {
    Span soon = new Span(moment, moment + PATIENCE_MILLIS);
    return run.calls(service).anyMatch(call -> call.span().overlaps(soon));
  }

  private boolean wasWatched(Service service, long moment) {
    Span around = Span.at(moment).widened(RESTART_MILLIS, PATIENCE_MILLIS);
    return moment + PATIENCE_MILLIS < run.end()
        && !run.any(around, Kind.DOWN, Kind.TURMOIL, Kind.EXECUTOR_RESTART, Kind.DAEMON_RESTART)
        && !run.isHeld(service, around)
        && !run.any(around, service.id(), Kind.EDIT, Kind.CLEANUP, Kind.DELETED)
        && run.family(service)
            .flatMap(run::operations)
            .noneMatch(call -> call.span().overlaps(around))
        && run.callsByNode(service).allMatch(calls -> isSettled(calls, moment));
  }

  /** Whether the last call before a moment has left the resource stopped, or monitored. */
  private static boolean isSettled(List<Call> calls, long moment) {
    return calls.reversed().stream()
        .filter(call -> call.begin() <= moment)
        .limit(1)
        .allMatch(last ->
            (last.is("monitor", "stop") && last.succeeded())
                || (last.is("probe") && last.result() == Call.Result.NOT_RUNNING));
  }
}
