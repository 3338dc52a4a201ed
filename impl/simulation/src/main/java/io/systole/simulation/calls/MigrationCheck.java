package io.systole.simulation.calls;

import io.systole.simulation.calls.Incident.Kind;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that a successful {@code migrate_to} is not followed by a restart. */
record MigrationCheck(Chronicle run) {

  Stream<Finding> findings() {
    return run.operations()
        .filter(call -> call.is("migrate_to") && call.succeeded())
        .flatMap(call -> restart(call).stream());
  }

  private Optional<Finding> restart(Call migration) {
    Service machine = run.service(migration.resource());
    Span work = run.untilRest(migration.begin()).orElse(new Span(migration.begin(), run.end()));
    return run.operations(machine)
        .filter(call -> call.begin() > migration.begin() && work.contains(call.begin()))
        .filter(call ->
            call.is("start", "migrate_to")
                || (call.is("stop") && call.node().equals(migration.target())))
        .findFirst()
        .filter(call ->
            !call.is("migrate_to") && !hasReason(machine, migration, work.cutAt(call.begin())))
        .map(call ->
            Rule.MIGRATION_STAYS_LIVE.broken(
                call, "follows the successful " + migration + " " + migration.span()));
  }

  private boolean hasReason(Service machine, Call migration, Span since) {
    Span lately = since.widened(Service.MONITOR_MILLIS, 0);
    // One edit has caused the migration. A second one may have crossed its order.
    return run.spans(machine.id(), Kind.EDIT).filter(lately::overlaps).count() > 1
        || run.hasNewGoal(machine, since)
        || run.family(machine)
            .anyMatch(one -> run.any(lately, one.id(), Kind.FAILURE, Kind.NO_QUORUM, Kind.TURMOIL))
        || Stream.concat(
                Stream.concat(
                    Stream.concat(targetAndItsHost(migration), machine.guest().stream()),
                    run.operations(machine)
                        .filter(call -> call.span().overlaps(lately))
                        .flatMap(call -> Stream.of(call.node(), call.host()))),
                run.family(machine)
                    .flatMap(one -> run.stays(one).held())
                    .filter(stay -> stay.span().overlaps(lately))
                    .map(Stays.Stay::node))
            .anyMatch(node -> run.any(lately, node, Kind.DOWN, Kind.AWAY, Kind.EXECUTOR_RESTART));
  }

  /** The host of a remote target can be lost before the order of the arrival reaches an agent. */
  private Stream<String> targetAndItsHost(Call migration) {
    return Stream.concat(
        Stream.of(migration.target()),
        run
            .operations()
            .filter(
                call -> call.node().equals(migration.target()) && call.begin() < migration.end())
            .reduce((_, later) -> later)
            .map(Call::host)
            .stream());
  }
}
