package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.ParameterChangeCheck;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.ClassifiedLedgerEntries;
import io.systole.scheduler.underway.Migration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Completes the migrations that have begun, and makes the ledger keep the newly planned ones. */
final class MigrationCompletion {

  private final LivePlanActions agenda;
  private final ClassifiedLedgerEntries underWay;
  private final RunningOperationOrderings begun;

  /** The stop on the source of each migration. */
  private final Map<Resource, Action> stops = new LinkedHashMap<>();

  private final Map<Resource, Node> sources = new LinkedHashMap<>();
  private final Map<Resource, Action> arrivals = new LinkedHashMap<>();

  MigrationCompletion(LivePlanActions agenda, RunningOperationOrderings begun) {
    this.agenda = agenda;
    this.underWay = agenda.underWay;
    this.begun = begun;
  }

  void add() {
    for (Action from : agenda.all(one -> one.is(Task.MIGRATE_FROM))) {
      Resource resource = requireNonNull(from.resource());
      List<Action> parts =
          agenda.of(resource).filter(one -> one.task().migrates() || one.is(Task.STOP)).toList();
      parts.stream()
          .filter(one -> one.is(Task.STOP))
          .forEach(stop -> noteStop(resource, requireNonNull(stop.node()), stop));
      agenda.ledger.release(resource.id(), List.of(), parts);
    }
    underWay.migrations().forEach(migration -> new Rest(migration).add());
  }

  private void noteStop(Resource resource, Node source, Action stop) {
    sources.put(resource, source);
    stops.put(resource, stop);
  }

  /**
   * Applies the stop orderings between resources to the stops that end their migrations. If a
   * migration's source is a remote node whose connection migrates too, the resource stops first.
   */
  void orderStops() {
    if (underWay.migrations().isEmpty()) {
      return;
    }
    stops.forEach((first, before) -> {
      Resource connection = requireNonNull(sources.get(first)).connection();
      if (connection != null && stops.containsKey(connection)) {
        if (agenda.isOrder(before)) {
          agenda.order(Stream.ofNullable(arrivals.get(connection)), before);
        }
        agenda.hold(
            List.of(before), Stream.of(stops.get(connection)).filter(agenda.ordered::isOwed));
      }
      Stream<Resource> later =
          begun.after(first).stream()
              .filter(ordering ->
                  ordering.first().task() == Task.STOP && ordering.then().task() == Task.STOP)
              .flatMap(ordering -> Stream.ofNullable(ordering.then().resource()));
      agenda.hold(
          List.of(before),
          later.flatMap(one -> Stream.ofNullable(stops.get(one))).filter(agenda.ordered::isOwed));
    });
  }

  /** Plans the remaining operations of one migration that has begun, in sequence. */
  private final class Rest {
    private final Migration migration;
    private final Node target;
    private final Resource resource;
    private final List<Action> chain = new ArrayList<>();
    private boolean complete = true;

    Rest(Migration migration) {
      this.migration = migration;
      this.target = agenda.subjects.node(migration.target());
      this.resource = agenda.subjects.on(migration.resource(), target).orElseThrow();
    }

    void add() {
      migration
          .entry(Task.MIGRATE_TO)
          .filter(underWay::runs)
          .map(agenda.ledger::begun)
          .ifPresent(chain::add);
      Optional<Action> arrival = next(Task.MIGRATE_FROM, target);
      arrival.ifPresent(from -> arrivals.put(resource, from));
      Optional<Node> source =
          Optional.of(migration.source()).filter(underWay::isReachable).map(agenda.subjects::node);
      source.ifPresent(
          node -> next(Task.STOP, node).ifPresent(stop -> noteStop(resource, node, stop)));
      // Reload only if the resource still runs there: the target may have been fenced since.
      if (migration.change() == ParameterChangeCheck.Change.RELOADABLE
          && agenda.subjects.runs(migration.resource(), target)) {
        next(Task.RELOAD_AGENT, target).ifPresent(agenda::replanAfter);
      }
      if (!complete) {
        arrival.ifPresent(agenda::replanAfter);
      }
      if (source.isEmpty()) {
        awaitFencing(agenda.subjects.node(migration.source()));
      }
      agenda.ledger.keep(migration.entries(), chain);
      Action end =
          complete
              ? agenda.ledger.release(resource.id(), migration.entries(), chain)
              : agenda.ledger.point(resource.id(), chain);
      arrival.ifPresent(from ->
          begun.byOrders(
              new RunningOperationOrderings.Begun(resource, Task.MIGRATE_FROM, target, from),
              _ -> true));
      begun.addMigrated(new RunningOperationOrderings.Begun(resource, Task.START, target, end));
      source.ifPresent(node ->
          begun.addMigrated(new RunningOperationOrderings.Begun(resource, Task.STOP, node, end)));
    }

    /**
     * Keeps the migration in the ledger until its lost source node is fenced. Otherwise that node
     * would seem to run a second copy of the resource.
     */
    private void awaitFencing(Node source) {
      List<Action> fencings = agenda.on(source).filter(Action::isFencing).toList();
      chain.addAll(fencings);
      complete &= !fencings.isEmpty() || !source.unclean();
    }

    /** Whether a stop's result was lost with a remote node's host, so the stop must be repeated. */
    private static boolean isLostStop(LedgerEntry entry) {
      return entry.call().is(Task.STOP) && entry.stage() == LedgerEntry.Stage.LOST;
    }

    /** The migration's action for a task; empty if that task has ended or may not begin now. */
    private Optional<Action> next(Task task, Node node) {
      Optional<LedgerEntry> entry = migration.entry(task).filter(one -> !isLostStop(one));
      if (entry.isPresent()) {
        Optional<Action> running = entry.filter(underWay::runs).map(agenda.ledger::begun);
        running.ifPresent(chain::add);
        if (underWay.changeSince(entry.get()) != ParameterChangeCheck.Change.SAME) {
          running.ifPresent(agenda::replanAfter);
        }
        return running;
      }
      complete &=
          (agenda.assignment().managed(resource) || resource.status().isHeld())
              && !node.maintenance()
              && agenda.host(node).isPresent();
      if (!complete) {
        return Optional.empty();
      }
      Map<String, String> ends =
          task == Task.MIGRATE_FROM
              ? ImmutableMap.of(
                  "migrate_source", migration.source().value(),
                  "migrate_target", migration.target().value())
              : ImmutableMap.of();
      Action owed = agenda.owe(Action.Name.of(resource, task, 0), node, ends);
      agenda.order(chain.stream(), owed);
      chain.add(owed);
      return Optional.of(owed);
    }
  }
}
