package io.systole.simulation.calls;

import io.systole.simulation.calls.Incident.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that a primary which has failed is held on its node, and that no other instance is. */
record HoldCheck(Chronicle run) {

  Stream<Finding> findings() {
    return Stream.concat(
        holding().flatMap(service -> run.callsByNode(service)).flatMap(this::earlyStarts),
        run.incidents(Kind.RELEASE)
            .filter(release -> cause(release).isEmpty())
            .map(release ->
                Rule.HOLD_HAS_REASON.broken(
                    release.span().from(), "no primary has failed on " + release.subject())));
  }

  /** The times in which a hold may keep an instance stopped. */
  Stream<Span> times(Service service) {
    return run.incidents(Kind.RELEASE)
        .filter(_ -> service.is(Service.Trait.HOLDS_PRIMARY))
        .flatMap(
            release -> cause(release).map(from -> new Span(from, release.span().from())).stream());
  }

  private Stream<Service> holding() {
    return run.services().filter(one -> one.is(Service.Trait.HOLDS_PRIMARY));
  }

  /** A node that is lost while a promotion is planned or runs may have had a primary. */
  private Optional<Long> cause(Incident release) {
    String node = release.subject();
    boolean remote =
        holding().flatMap(run::calls).anyMatch(one -> one.node().equals(node) && one.isRemote());
    Stream<Long> losses =
        (remote
                ? run.spans(Kind.DOWN, Kind.AWAY, Kind.EXECUTOR_RESTART, Kind.DAEMON_RESTART)
                : run.spans(node, Kind.DOWN, Kind.AWAY, Kind.EXECUTOR_RESTART))
            .map(Span::from);
    Stream<Long> failures =
        holding()
            .flatMap(run::callsByNode)
            .filter(calls -> calls.getFirst().node().equals(node))
            .flatMap(calls -> failuresAsPrimary(calls).map(Call::begin));
    return Stream.concat(losses, failures)
        .filter(at -> at < release.span().from())
        .min(Long::compare);
  }

  /** The calls that fail or find no primary, from the begin of a promotion to a good demotion. */
  private static Stream<Call> failuresAsPrimary(List<Call> calls) {
    Stream.Builder<Call> found = Stream.builder();
    boolean primary = false;
    for (Call call : calls) {
      primary |= call.is("promote");
      boolean looks = call.is("monitor", "probe");
      if (primary
          && (looks
              ? call.result() != Call.Result.PROMOTED && call.result() != Call.Result.RUNNING
              : call.changesState() && !call.succeeded())) {
        found.add(call);
      }
      primary &= !(call.is("demote", "stop") && call.succeeded());
    }
    return found.build();
  }

  /**
   * After a failure that the DC has seen, or a fencing, the instance starts only after a release.
   */
  private Stream<Finding> earlyStarts(List<Call> calls) {
    String node = calls.getFirst().node();
    return Stream.concat(
            failuresAsPrimary(calls)
                .filter(call -> call.is("promote", "demote") && call.result() == Call.Result.FAILED)
                .filter(call -> !run.mayBeUnreported(call))
                .map(Call::span),
            run.operations()
                .filter(
                    call -> call.is("fence") && call.resource().equals(node) && call.succeeded())
                .map(Call::span)
                .filter(fencing -> wasPrimary(calls, fencing.from())))
        .filter(failure -> !isExcused(failure))
        .flatMap(failure ->
            calls.stream()
                .filter(call -> call.is("start") && call.begin() > failure.until())
                .filter(
                    call -> !run.any(new Span(failure.until(), call.begin()), node, Kind.RELEASE))
                .limit(1))
        .map(start -> Rule.PRIMARY_HELD.broken(start, "begins, but a primary has failed there"));
  }

  private static boolean wasPrimary(List<Call> calls, long moment) {
    return calls.stream()
        .filter(call -> call.changesState() && !call.is("reload-agent") && call.begin() < moment)
        .reduce((_, later) -> later)
        .filter(last -> last.is("promote") && last.succeeded())
        .isPresent();
  }

  /** An unmanaged primary is not held, and the loss of all nodes ends the status. */
  private boolean isExcused(Span failure) {
    return run.any(
            failure.widened(Chronicle.REST_MILLIS, Chronicle.REST_MILLIS),
            Kind.MAINTENANCE,
            Kind.DELETED)
        || run.any(failure, Kind.NO_QUORUM);
  }
}
