package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.ParameterChangeCheck;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.LedgerEntriesForPlanning;
import io.systole.scheduler.underway.Migration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans the remaining steps of migrations that an earlier plan began. Also keeps this plan's
 * migrations in the ledger until they end, in case a later plan has to complete them.
 */
final class MigrationCompletion {

  private final LivePlanActions live;
  private final LedgerEntriesForPlanning underWay;
  private final RunningOperationOrderings begun;

  /** The stop on the source of each migration. */
  private final Map<Resource, Action> stops = new LinkedHashMap<>();

  MigrationCompletion(LivePlanActions live, RunningOperationOrderings begun) {
    this.live = live;
    this.underWay = live.underWay;
    this.begun = begun;
  }

  void add() {
    for (Action from : live.all(one -> one.is(Task.MIGRATE_FROM))) {
      Resource resource = requireNonNull(from.resource());
      List<Action> parts =
          live.of(resource).filter(one -> one.task().migrates() || one.is(Task.STOP)).toList();
      parts.stream().filter(one -> one.is(Task.STOP)).forEach(stop -> stops.put(resource, stop));
      live.ledger.release(resource.id(), List.of(), parts);
    }
    underWay.migrations().forEach(migration -> new Rest(migration).add());
  }

  /**
   * Sequences the final stops of migrations, which clean up the source nodes. These stops obey the
   * orderings before the stop of their resource, or of its group or clone.
   */
  void orderStops() {
    if (underWay.migrations().isEmpty()) {
      return;
    }
    for (Ordering ordering : live.orderings()) {
      // Skip the orderings that name a specific action, since that action is never an owed stop.
      // Also skip a remote node's built-in ones: its operations wait for the connection's move.
      if (ordering.then().task() == Task.STOP
          && ordering.then().action() == null
          && !Ordering.has(ordering.flags(), OrderingRelation.GUEST_ALLOWED)) {
        holdOwedStops(ordering);
      }
    }
  }

  /** Applies an ordering to the final stops. A migration itself may have ignored the ordering. */
  private void holdOwedStops(Ordering ordering) {
    Resource first = ordering.first().resource();
    Resource then = requireNonNull(ordering.then().resource());
    Task end = ordering.first().task();
    stops.forEach((migrated, stop) -> {
      if (first != null
          && migrated.isWithin(then)
          && !migrated.isWithin(first)
          && live.ordered.isOwed(stop)) {
        Stream.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE)
            .filter(task -> end == task || end == CollectiveActions.completion(task))
            .flatMap(task -> first.primitives().flatMap(one -> calls(one, task)))
            .forEach(call -> live.hold(List.of(call), Stream.of(stop)));
      }
    });
  }

  /** The planned, owed and running calls for a primitive's task, with their notifications. */
  private Stream<Action> calls(Resource primitive, Task task) {
    return Streams.concat(
        live.all(one -> one.resource() == primitive && live.isOrder(one)).stream()
            .filter(one -> one.is(task) || live.notified(one) == task),
        live.begun(primitive, task),
        live.begun(primitive, Task.NOTIFY),
        // A migration counts as a start that ends with the stop on the source.
        Stream.ofNullable(task == Task.START ? stops.get(primitive) : null));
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
      this.target = live.subjects.node(migration.target());
      this.resource = live.subjects.on(migration.resource(), target).orElseThrow();
    }

    void add() {
      migration
          .entry(Task.MIGRATE_TO)
          .filter(underWay::runs)
          .map(live.ledger::begun)
          .ifPresent(chain::add);
      Optional<Action> arrival = next(Task.MIGRATE_FROM, target);
      Optional<Node> source =
          Optional.of(migration.source()).filter(underWay::isReachable).map(live.subjects::node);
      source.flatMap(node -> next(Task.STOP, node)).ifPresent(stop -> stops.put(resource, stop));
      // Reload only if the resource still runs there: the target may have been fenced since.
      if (migration.change() == ParameterChangeCheck.Change.RELOADABLE
          && live.subjects.runs(migration.resource(), target)) {
        next(Task.RELOAD_AGENT, target).ifPresent(live::replanAfter);
      }
      if (!complete) {
        arrival.ifPresent(live::replanAfter);
      }
      if (source.isEmpty()) {
        awaitFencing(live.subjects.node(migration.source()));
      }
      live.ledger.keep(migration.entries(), chain);
      Action end =
          complete
              ? live.ledger.release(resource.id(), migration.entries(), chain)
              : live.ledger.point(resource.id(), chain);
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
      List<Action> fencings = live.on(source).filter(Action::isFencing).toList();
      chain.addAll(fencings);
      complete &= !fencings.isEmpty() || !source.unclean();
    }

    /** Whether a stop's result was lost with a remote node's host, so the stop must be repeated. */
    private static boolean isLostStop(LedgerEntry entry) {
      return entry.call().is(Task.STOP) && entry.stage() == LedgerEntry.Stage.LOST;
    }

    /** Finds or adds one step of the migration. Empty if the step is done or cannot begin yet. */
    private Optional<Action> next(Task task, Node node) {
      Optional<LedgerEntry> entry = migration.entry(task).filter(one -> !isLostStop(one));
      if (entry.isPresent()) {
        Optional<Action> running = entry.filter(underWay::runs).map(live.ledger::begun);
        running.ifPresent(chain::add);
        if (underWay.changeSince(entry.get()) != ParameterChangeCheck.Change.SAME) {
          running.ifPresent(live::replanAfter);
        }
        return running;
      }
      complete &=
          (live.assignment().managed(resource) || resource.status().isHeld())
              && !node.maintenance()
              && live.host(node).isPresent();
      if (!complete) {
        return Optional.empty();
      }
      Map<String, String> ends =
          task == Task.MIGRATE_FROM
              ? ImmutableMap.of(
                  "migrate_source", migration.source().value(),
                  "migrate_target", migration.target().value())
              : ImmutableMap.of();
      Action owed = live.owe(Action.Name.of(resource, task, 0), node, ends);
      live.order(chain.stream(), owed);
      chain.add(owed);
      return Optional.of(owed);
    }
  }
}
