package io.systole.simulation.calls;

import io.systole.simulation.calls.Incident.Kind;
import java.util.List;
import java.util.stream.Stream;

/** Checks that nothing begins or stays after its reason has gone. */
record ReasonCheck(Chronicle run) {
  /** From a remote node to its host and back. */
  private static final long QUEUE_MILLIS = 5;

  Stream<Finding> findings() {
    return Stream.of(
            run.services().flatMap(this::late),
            run.services().flatMap(this::leftBehind),
            needlessFencings())
        .flatMap(found -> found);
  }

  private Stream<Finding> late(Service service) {
    return run.operations(service)
        .filter(call -> call.changesState() && !run.any(Span.at(call.begin()), Kind.TURMOIL))
        .flatMap(call ->
            obstacles(service, call).stream()
                .flatMap(kind ->
                    run.spans(service.id(), kind)
                        .filter(span ->
                            span.widened(-Chronicle.PROPAGATION_MILLIS, 0)
                                .contains(received(service, call)))
                        .map(span ->
                            Rule.REASON_HOLDS.broken(
                                call, "begins despite " + kind + " " + span))));
  }

  /**
   * The earliest moment at which the node may have had the order. A remote node runs a call on when
   * its host's executor has ended. The next executor's probe and order wait behind it, and follow
   * more quickly than a DC could order them.
   */
  private long received(Service service, Call call) {
    return run.operations(service)
        .filter(other -> call.isRemote() && other.node().equals(call.node()))
        .filter(other -> other.begin() < call.begin())
        .filter(other -> new Span(other.end(), other.end() + QUEUE_MILLIS).contains(call.begin()))
        .mapToLong(other -> received(service, other))
        .min()
        .orElse(call.begin());
  }

  private List<Kind> obstacles(Service service, Call call) {
    if (!call.is("start", "promote", "migrate_to")) {
      return completesMigration(service, call) ? List.of() : List.of(Kind.MAINTENANCE);
    }
    return service.is(Service.Trait.TICKETED)
        ? List.of(Kind.MAINTENANCE, Kind.NO_QUORUM, Kind.DELETED, Kind.REVOKED)
        : List.of(Kind.MAINTENANCE, Kind.NO_QUORUM, Kind.DELETED);
  }

  private boolean completesMigration(Service service, Call call) {
    return call.is("migrate_from")
        || run.operations(service)
            .filter(other ->
                other.changesState()
                    && other.node().equals(call.node())
                    && other.begin() < call.begin())
            .reduce((_, later) -> later)
            .filter(previous -> previous.is("migrate_to") && previous.succeeded())
            .isPresent();
  }

  private Stream<Finding> leftBehind(Service service) {
    boolean rests = run.untilRest(run.end() - Chronicle.REST_MILLIS).isPresent();
    return run.spans(service.id(), Kind.DELETED)
        .filter(_ -> rests)
        .flatMap(deleted ->
            run.stays(service)
                .held()
                .filter(stay -> stay.span().isOpen())
                .map(stay ->
                    Rule.DELETED_STOPS.broken(
                        deleted.from(), service.id() + " is deleted and stays on " + stay.node())));
  }

  private Stream<Finding> needlessFencings() {
    return run.operations()
        .filter(call -> call.is("fence"))
        .limit(1)
        .filter(fence ->
            !run.any(
                new Span(0, fence.begin()),
                Kind.DOWN,
                Kind.TURMOIL,
                Kind.NO_QUORUM,
                Kind.EXECUTOR_RESTART,
                Kind.DAEMON_RESTART))
        .filter(fence ->
            run.operations()
                .noneMatch(
                    call -> call.is("stop") && call.end() <= fence.begin() && !call.succeeded()))
        .map(fence ->
            Rule.FENCING_HAS_REASON.broken(
                fence, "begins though no node, daemon or stop has failed"));
  }
}
