package io.systole.scheduler.underway;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Iterables;
import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.history.Intent;
import io.systole.scheduler.Plan;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The rules about guest nodes in which a live plan differs from Pacemaker's. */
final class Guests {
  private Guests() {}

  /**
   * Whether the plan connects each guest again that it has spared. A guest's connection is stopped
   * while its machine migrates, and a plan in that time must not fence it.
   */
  static boolean areReconnected(Plan plan) {
    return plan.cluster().nodes().stream()
        .filter(Node::reconnects)
        .map(guest -> requireNonNull(guest.connection()))
        .allMatch(connection -> {
          Resource machine = requireNonNull(connection.container());
          return stopsForGood(plan, machine)
              || (Subjects.isPlanned(plan, connection, "start")
                  && (!Subjects.isPlanned(plan, machine, "stop")
                      || Subjects.isPlanned(plan, machine, "migrate_to")
                      || restartsInPlace(plan, machine)));
        });
  }

  /** Whether a machine that works is disabled, or moves without a migration. */
  private static boolean stopsForGood(Plan plan, Resource machine) {
    return Subjects.isPlanned(plan, machine, "stop")
        && !Subjects.isPlanned(plan, machine, "migrate_to")
        && !restartsInPlace(plan, machine)
        && !machine.status().failed()
        && !machine.orphan();
  }

  private static boolean restartsInPlace(Plan plan, Resource machine) {
    return Subjects.isPlanned(plan, machine, "stop")
        && plan.assignment().node(machine) == machine.status().onlyRunning();
  }

  /**
   * The plan would connect such a guest only after the restart of its machine, or never. But it has
   * to stop its resources before. So the guest is connected first, and all is planned again.
   */
  static void connectBeforeStops(UnderWay underWay, GraphDraft graph) {
    for (Node guest : Iterables.filter(graph.plan().cluster().nodes(), Node::reconnects)) {
      Resource connection = requireNonNull(guest.connection());
      Resource machine = requireNonNull(connection.container());
      if (restartsInPlace(graph.plan(), machine) || stopsForGood(graph.plan(), machine)) {
        List<Vertex> later =
            Stream.concat(
                    Stream.concat(Stream.of(connection, machine), guest.running().stream())
                        .flatMap(resource -> graph.of(resource).stream()),
                    graph.on(guest).stream())
                .toList();
        Vertex start = connect(underWay, graph, connection);
        Set<Vertex> before = Vertex.withInputs(List.of(start));
        later.stream().filter(one -> !before.contains(one)).forEach(one -> one.waitFor(start));
      }
    }
  }

  /** A new connection drops the guest's history. Only the probes show what has to stop first. */
  static void probeBeforeRestarts(GraphDraft graph) {
    for (Node guest : Iterables.filter(graph.plan().cluster().nodes(), Node::isGuest)) {
      // A guest that only the status knows may lack both.
      Resource connection = guest.connection();
      Resource machine = connection == null ? null : connection.container();
      if (connection != null
          && machine != null
          && graph.host(guest).isPresent()
          && restartsInPlace(graph.plan(), machine)) {
        for (Vertex probe : Iterables.filter(graph.on(guest), Vertex::isProbe)) {
          probe.inputs.removeIf(input -> input.action != null);
          graph.of(connection).stream()
              .filter(one -> one.is("stop"))
              .forEach(stop -> stop.waitFor(probe));
        }
      }
    }
  }

  /** The start follows the operations that earlier plans have begun or owe. */
  private static Vertex connect(UnderWay underWay, GraphDraft graph, Resource connection) {
    Resource machine = requireNonNull(connection.container());
    List<Vertex> owed =
        graph.all().stream()
            .filter(one -> one.resource() == machine && !graph.of(machine).contains(one))
            .toList();
    Vertex start =
        graph.owed(
            Action.Name.of(connection, "start", 0),
            requireNonNull(machine.status().onlyRunning()),
            graph.options(connection, "start"));
    start.mark(LedgerMarks.REPLANS);
    owed.forEach(start::waitFor);
    underWay.entries().stream()
        .filter(one -> underWay.runs(one) && one.call().hasEffect())
        .filter(one -> List.of(connection.id(), machine.id()).contains(one.call().resource()))
        .map(graph::await)
        .forEach(start::waitFor);
    return start;
  }

  /** Lets the orders for such a guest wait for its connection. */
  static void awaitConnections(GraphDraft graph) {
    for (Node guest : Iterables.filter(graph.plan().cluster().nodes(), Node::reconnects)) {
      for (Vertex start :
          Iterables.filter(graph.of(requireNonNull(guest.connection())), one -> one.is("start"))) {
        Set<Vertex> before = Vertex.withInputs(List.of(start));
        graph.on(guest).stream()
            .filter(one -> !before.contains(one))
            .forEach(one -> one.waitFor(start));
      }
    }
  }

  /**
   * The fencing of a guest is the stop of its machine, which may take minutes. Only resources wait
   * for it that may be active in the guest, or that will be.
   */
  static void narrowFencings(GraphDraft graph) {
    for (Vertex vertex : graph.all()) {
      Resource resource = vertex.resource();
      if (resource != null
          && resource.isPrimitive()
          && Intent.Call.ACTIVATING.contains(vertex.task())) {
        vertex.inputs.removeIf(input ->
            input.is("stonith")
                && input.node() != vertex.node()
                && isApart(graph.plan(), resource, requireNonNull(input.node())));
      }
    }
  }

  private static boolean isApart(Plan plan, Resource resource, Node node) {
    Resource connection = node.connection();
    if (!node.isGuest() || connection == null) {
      return false;
    }
    Resource whole = resource.outermost();
    boolean known =
        node.isReplica()
            || resource.top().status().knownOn(node)
            || plan.preferences().discovery().mode(resource, node) == Preferences.Discovery.NEVER;
    return known
        && Stream.concat(
                Stream.of(connection, requireNonNull(connection.container())),
                node.running().stream())
            .noneMatch(there -> there.isWithin(whole));
  }
}
