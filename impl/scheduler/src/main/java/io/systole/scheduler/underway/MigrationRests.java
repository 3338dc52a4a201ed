package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.history.Intent;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.Order;
import io.systole.scheduler.state.Digests;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Completes the migrations that have begun, and has the ledger keep those that the plan begins. */
final class MigrationRests {
  private final UnderWay underWay;
  private final GraphDraft graph;
  private final Dependents dependents;

  /** The stop on the source of each migration. */
  private final Map<Resource, Vertex> stops = new LinkedHashMap<>();

  private final Map<Resource, Vertex> owedStops = new LinkedHashMap<>();

  MigrationRests(UnderWay underWay, GraphDraft graph, Dependents dependents) {
    this.underWay = underWay;
    this.graph = graph;
    this.dependents = dependents;
  }

  void add() {
    for (Vertex from : graph.all().stream().filter(one -> one.is("migrate_from")).toList()) {
      Resource resource = requireNonNull(from.resource());
      List<Vertex> parts =
          graph.of(resource).stream()
              .filter(one -> one.task().startsWith("migrate_") || one.is("stop"))
              .toList();
      parts.stream().filter(one -> one.is("stop")).forEach(stop -> stops.put(resource, stop));
      graph.release(resource.id(), List.of(), parts);
    }
    underWay.migrations().forEach(migration -> new Rest(migration).add());
  }

  /** Resources that migrate together leave their source in the order of their stops. */
  void orderStops() {
    for (Resource first : owedStops.isEmpty() ? ImmutableSet.<Resource>of() : stops.keySet()) {
      Vertex before = requireNonNull(stops.get(first));
      for (Order order : dependents.after(first)) {
        Vertex then = owedStops.get(order.then().resource());
        if (then != null
            && order.first().task().equals("stop")
            && order.then().task().equals("stop")
            && !Vertex.withInputs(List.of(before)).contains(then)) {
          then.waitFor(before);
        }
      }
    }
  }

  /** The operations of one migration that have not ended, one after another. */
  private final class Rest {
    private final Migration migration;
    private final Node target;
    private final Resource resource;
    private final List<Vertex> chain = new ArrayList<>();
    private boolean complete = true;

    Rest(Migration migration) {
      this.migration = migration;
      this.target = graph.subjects().node(migration.target());
      this.resource = graph.subjects().on(migration.resource(), target).orElseThrow();
    }

    void add() {
      migration.entry("migrate_to").filter(underWay::runs).map(graph::await).ifPresent(chain::add);
      Optional<Vertex> arrival = next("migrate_from", target);
      Optional<Node> source =
          Optional.of(migration.source()).filter(underWay::isReachable).map(graph.subjects()::node);
      source.flatMap(node -> next("stop", node)).ifPresent(this::noteStop);
      if (migration.change() == Digests.Change.RELOADABLE) {
        next("reload-agent", target).ifPresent(reload -> reload.mark(LedgerMarks.REPLANS));
      }
      graph.keep(migration.entries(), chain);
      Vertex end =
          complete
              ? graph.release(resource.id(), migration.entries(), chain)
              : graph.point(resource.id(), chain);
      arrival.ifPresent(from ->
          dependents.byOrders(
              new Dependents.Begun(resource, "migrate_from", target, from), _ -> true));
      dependents.addMigrated(new Dependents.Begun(resource, "start", target, end));
      source.ifPresent(
          node -> dependents.addMigrated(new Dependents.Begun(resource, "stop", node, end)));
    }

    private void noteStop(Vertex stop) {
      stops.put(resource, stop);
      if (stop.isOrder()) {
        owedStops.put(resource, stop);
      }
    }

    /** Empty if the operation has ended, or may not begin now. */
    private Optional<Vertex> next(String task, Node node) {
      Optional<Intent> entry = migration.entry(task);
      if (entry.isPresent()) {
        Optional<Vertex> running = entry.filter(underWay::runs).map(graph::await);
        running.ifPresent(chain::add);
        if (underWay.changeSince(entry.get()) != Digests.Change.SAME) {
          running.ifPresent(end -> end.mark(LedgerMarks.REPLANS));
        }
        return running;
      }
      complete &=
          (graph.plan().assignment().managed(resource) || resource.status().isHeld())
              && !node.maintenance()
              && graph.host(node).isPresent();
      if (!complete) {
        return Optional.empty();
      }
      Map<String, String> meta = graph.options(resource, task);
      if (task.equals("migrate_from")) {
        meta.put("migrate_source", migration.source().value());
        meta.put("migrate_target", migration.target().value());
      }
      Vertex owed = graph.owed(Action.Name.of(resource, task, 0), node, meta);
      chain.forEach(owed::waitFor);
      chain.add(owed);
      return Optional.of(owed);
    }
  }
}
