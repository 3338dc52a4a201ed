package io.systole.simulation.calls;

import io.systole.simulation.calls.Incident.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks that nothing begins or stays after its reason has gone. */
record ReasonCheck(Chronicle run) {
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
                    Stream.concat(run.spans(service.id(), kind), run.spans(call.node(), kind))
                        .distinct()
                        .filter(span ->
                            span.widened(-Chronicle.PROPAGATION_MILLIS, 0)
                                .contains(ordered(service, call)))
                        .map(span ->
                            Rule.REASON_HOLDS.broken(
                                call, "begins despite " + kind + " " + span))));
  }

  /**
   * An operation is under way during its {@code start-delay}, and while a new executor repeats it.
   */
  private long ordered(Service service, Call call) {
    long first =
        run.operations(service)
            .filter(cut -> cut.result() == Call.Result.INTERRUPTED && cut.end() == call.begin())
            .filter(cut -> cut.is(call.action()) && cut.node().equals(call.node()))
            .mapToLong(Call::begin)
            .reduce(call.begin(), Math::min);
    return first
        - (call.is("start") && service.is(Service.Trait.DELAYED) ? Service.DELAY_MILLIS : 0);
  }

  private List<Kind> obstacles(Service service, Call call) {
    if (!call.is("start", "promote", "migrate_to")) {
      return run.completesMigration(call) ? List.of() : List.of(Kind.MAINTENANCE);
    }
    List<Kind> all =
        new ArrayList<>(List.of(Kind.MAINTENANCE, Kind.NO_QUORUM, Kind.DELETED, Kind.DISABLED));
    if (service.is(Service.Trait.TICKETED)
        && (call.is("promote") || !service.is(Service.Trait.TICKET_DEMOTES))) {
      all.add(Kind.REVOKED);
    }
    return all;
  }

  private Stream<Finding> leftBehind(Service service) {
    boolean rests = run.endsAtRest();
    return run.spans(service.id(), Kind.DELETED)
        .filter(_ -> rests && !run.isForgotten(service))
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
        .filter(fence ->
            run.services().noneMatch(one -> run.asksForFencing(one, new Span(0, fence.begin()))))
        .map(fence ->
            Rule.FENCING_HAS_REASON.broken(
                fence, "begins though no node, daemon or stop has failed"));
  }
}
