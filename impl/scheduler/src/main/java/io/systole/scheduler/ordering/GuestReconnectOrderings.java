package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import io.systole.cib.history.Claim;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.LedgerNameResolver;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Orders the actions of a guest whose connection is stopped while its machine runs, as during a
 * migration of that machine. A live plan reconnects such a guest, and does not fence it.
 */
record GuestReconnectOrderings(LivePlanActions live) {

  /** Whether each running but disconnected guest is either reconnected or stopped for good. */
  static boolean areComplete(OrderedActions plan) {
    return plan.actions().cluster().nodes().stream()
        .filter(Node::reconnects)
        .allMatch(guest -> {
          Resource machine = guest.machine().orElseThrow();
          return stopsForGood(plan, machine)
              || (plan.isPlanned(requireNonNull(guest.connection()), Task.START)
                  && (!plan.isPlanned(machine, Task.STOP)
                      || plan.isPlanned(machine, Task.MIGRATE_TO)
                      || restartsInPlace(plan, machine)));
        });
  }

  /** Whether the plan stops a healthy VM, and neither migrates it nor restarts it in place. */
  private static boolean stopsForGood(OrderedActions plan, Resource machine) {
    return plan.isPlanned(machine, Task.STOP)
        && !plan.isPlanned(machine, Task.MIGRATE_TO)
        && !restartsInPlace(plan, machine)
        && !machine.status().failed()
        && !machine.orphan();
  }

  private static boolean restartsInPlace(OrderedActions plan, Resource machine) {
    return plan.isPlanned(machine, Task.STOP)
        && plan.actions().assignment().node(machine) == machine.status().onlyRunning();
  }

  /**
   * Runs a guest's planned probes before its connection stops for a restart of the VM. If a
   * reconnection has erased the guest's history, only these probes reveal which resources to stop.
   */
  void probeBeforeRestarts() {
    for (Node guest : live.cluster.nodes()) {
      if (guest.machine().filter(one -> restartsInPlace(live.ordered, one)).isPresent()
          && live.host(guest).isPresent()) {
        for (Action probe : live.on(guest).filter(Action::isProbe).toList()) {
          live.free(probe, _ -> true);
          live.order(
              probe, live.of(requireNonNull(guest.connection())).filter(one -> one.is(Task.STOP)));
        }
      }
    }
  }

  /** Delays a guest's operations, and its resources' dependents, until the guest is connected. */
  void awaitConnections(RunningOperationOrderings begun) {
    for (Node guest :
        Iterables.filter(live.cluster.nodes(), one -> one.isGuest() && !one.online())) {
      live.of(requireNonNull(guest.connection()))
          .filter(one -> one.is(Task.START) && (guest.reconnects() || !guest.remoteRequiresReset()))
          .forEach(start -> {
            live.hold(List.of(start), live.on(guest).filter(_ -> guest.reconnects()));
            guest
                .running()
                .forEach(inner -> live.holdActivations(List.of(start), begun.dependents(inner)));
          });
    }
  }

  /**
   * Keeps demotions and notifications from failing while a remote node's connection restarts or
   * moves. Demotions, and notifications of stops and demotions, run before the connection ends, if
   * possible. All others wait until the connection has started again.
   */
  void callWhileConnected() {
    for (Node node : Iterables.filter(live.cluster.nodes(), one -> one.connection() != null)) {
      Resource connection = requireNonNull(node.connection());
      List<Action> starts = live.of(connection).filter(one -> one.is(Task.START)).toList();
      List<Action> ends =
          live.of(connection)
              .filter(one -> live.isOrder(one, Task.STOP) || live.isOrder(one, Task.MIGRATE_TO))
              .toList();
      boolean connected = !connection.status().running().isEmpty();
      if (connected && ends.isEmpty()) {
        continue;
      }
      for (Action call :
          live.on(node)
              .filter(one -> one.is(Task.NOTIFY) || live.isOrder(one, Task.DEMOTE))
              .toList()) {
        boolean early = connected && (call.is(Task.DEMOTE) || live.notified(call).takesDown());
        if (early && Collections.disjoint(live.ordered.inputs().upTo(List.of(call)), ends)) {
          live.order(call, ends.stream());
          continue;
        }
        live.hold(starts, Stream.of(call));
        if (early) {
          // Plan again after the connection migrates, so that this call uses the new host.
          live.of(connection).filter(one -> one.is(Task.MIGRATE_FROM)).forEach(live::replanAfter);
        }
      }
    }
  }

  /**
   * Reconnects a running but disconnected guest before its VM stops, and then plans again. The
   * guest's resources can be stopped only through the connection. Without this step, the plan would
   * connect the guest only after the VM's restart, or never.
   */
  void connectBeforeStops() {
    for (Node guest :
        Iterables.filter(live.cluster.nodes(), one -> one.reconnects() || hasOnlyClaims(one))) {
      Resource connection = requireNonNull(guest.connection());
      Resource machine = guest.machine().orElseThrow();
      if (restartsInPlace(live.ordered, machine) || stopsForGood(live.ordered, machine)) {
        Stream<Action> later =
            Stream.concat(Stream.of(connection, machine), guest.running().stream())
                .flatMap(live::of);
        live.hold(List.of(connect(connection, machine)), Stream.concat(later, live.on(guest)));
      }
    }
  }

  /** Whether a disconnected guest may run a resource that the CIB mentions only in a claim. */
  private boolean hasOnlyClaims(Node guest) {
    return guest
            .machine()
            .map(one -> one.status().onlyRunning())
            .filter(LedgerNameResolver::isReachable)
            .isPresent()
        && requireNonNull(guest.connection()).status().running().isEmpty()
        && live.on(guest).noneMatch(Action::isFencing)
        && live.underWay.claims().stream()
            .filter(claim -> NodeName.same(claim.node().value(), guest.name()))
            .anyMatch(claim ->
                !claim.resource().equals(Claim.ANY)
                    && live.subjects.named(claim.resource()).isEmpty());
  }

  /** Adds the connection's start, which waits for unfinished work on the VM and connection. */
  private Action connect(Resource connection, Resource machine) {
    Node place = requireNonNull(machine.status().onlyRunning());
    Action start =
        live.owe(
            Action.Name.of(connection, Task.START, 0),
            live.host(place).orElse(place),
            ImmutableMap.of());
    live.replanAfter(start);
    live.order(
        live.all(one -> one.resource() == machine && live.ordered.isOwed(one)).stream(), start);
    live.order(
        Stream.of(connection, machine)
            .flatMap(one -> live.underWay.entriesOf(one.id()).stream())
            .filter(one -> live.underWay.runs(one) && one.call().hasEffect())
            .map(live.ledger::begun),
        start);
    return start;
  }
}
