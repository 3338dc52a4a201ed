package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Ordering;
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

  private final Map<Resource, Node> sources = new LinkedHashMap<>();
  private final Map<Resource, Action> arrivals = new LinkedHashMap<>();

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
      parts.stream()
          .filter(one -> one.is(Task.STOP))
          .forEach(stop -> noteStop(resource, requireNonNull(stop.node()), stop));
      live.ledger.release(resource.id(), List.of(), parts);
    }
    underWay.migrations().forEach(migration -> new Rest(migration).add());
  }

  private void noteStop(Resource resource, Node source, Action stop) {
    sources.put(resource, source);
    stops.put(resource, stop);
  }

  /**
   * Sequences the final stops of migrations, which clean up the source nodes. These stops obey the
   * orderings between their resources, such as "stop A, then stop B". A resource also stops on a
   * remote node before that node's migrating connection stops.
   */
  void orderStops() {
    if (underWay.migrations().isEmpty()) {
      return;
    }
    stops.forEach((first, before) -> {
      Resource connection = requireNonNull(sources.get(first)).connection();
      if (connection != null && stops.containsKey(connection)) {
        if (live.isOrder(before)) {
          live.order(Stream.ofNullable(arrivals.get(connection)), before);
        }
        live.hold(List.of(before), Stream.of(stops.get(connection)).filter(live.ordered::isOwed));
      }
      Stream<Resource> later =
          begun.after(first).stream()
              .filter(ordering ->
                  ordering.first().task() == Task.STOP && ordering.then().task() == Task.STOP)
              .flatMap(ordering -> Stream.ofNullable(ordering.then().resource()));
      live.hold(
          List.of(before),
          later.flatMap(one -> Stream.ofNullable(stops.get(one))).filter(live.ordered::isOwed));
    });
    stops.forEach((member, stop) -> {
      Resource group = member.parent();
      if (group != null && live.ordered.isOwed(stop)) {
        live.hold(stopsBefore(group), Stream.of(stop));
      }
    });
  }

  /**
   * The planned and running stops that are ordered before a group's stop. A member's migration does
   * not wait for these stops, so they can still be open when the member's final stop is due.
   */
  private List<Action> stopsBefore(Resource group) {
    return live.orderings().stream()
        .filter(one -> one.then().resource() == group && one.then().task() == Task.STOP)
        .map(Ordering::first)
        .filter(end -> end.task() == Task.STOP || end.task() == Task.STOPPED)
        .flatMap(end -> Stream.ofNullable(end.resource()))
        .filter(dependent -> dependent.top() != group.top())
        .flatMap(Resource::primitives)
        .flatMap(one -> live.calls(one, Task.STOP))
        .filter(one -> one.resource() == null || live.isOrder(one))
        .toList();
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
      arrival.ifPresent(from -> arrivals.put(resource, from));
      Optional<Node> source =
          Optional.of(migration.source()).filter(underWay::isReachable).map(live.subjects::node);
      source.ifPresent(
          node -> next(Task.STOP, node).ifPresent(stop -> noteStop(resource, node, stop)));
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
