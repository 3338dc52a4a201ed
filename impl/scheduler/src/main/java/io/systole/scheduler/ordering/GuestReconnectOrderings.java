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
record GuestReconnectOrderings(LivePlanActions agenda) {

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

  /** Whether the plan stops a healthy machine, and neither migrates nor restarts it in place. */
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

  /** Probes a guest before its machine restarts, since reconnecting has erased its history. */
  void probeBeforeRestarts() {
    for (Node guest : agenda.cluster.nodes()) {
      if (guest.machine().filter(one -> restartsInPlace(agenda.ordered, one)).isPresent()
          && agenda.host(guest).isPresent()) {
        for (Action probe : agenda.on(guest).filter(Action::isProbe).toList()) {
          agenda.free(probe, _ -> true);
          agenda.order(
              probe,
              agenda.of(requireNonNull(guest.connection())).filter(one -> one.is(Task.STOP)));
        }
      }
    }
  }

  /** Makes a guest's operations, and its resources' dependents, wait until it is connected. */
  void awaitConnections(RunningOperationOrderings begun) {
    for (Node guest :
        Iterables.filter(agenda.cluster.nodes(), one -> one.isGuest() && !one.online())) {
      agenda
          .of(requireNonNull(guest.connection()))
          .filter(one -> one.is(Task.START) && (guest.reconnects() || !guest.remoteRequiresReset()))
          .forEach(start -> {
            agenda.hold(List.of(start), agenda.on(guest).filter(_ -> guest.reconnects()));
            guest
                .running()
                .forEach(inner -> agenda.holdActivations(List.of(start), begun.dependents(inner)));
          });
    }
  }

  /**
   * A notification is lost if its remote node has no connection. Notifications of stops and
   * demotions use the old connection if they can, and all others use the new connection.
   */
  void notifyWhileConnected() {
    for (Node node : Iterables.filter(agenda.cluster.nodes(), one -> one.connection() != null)) {
      Resource connection = requireNonNull(node.connection());
      List<Action> starts = agenda.of(connection).filter(one -> one.is(Task.START)).toList();
      List<Action> ends =
          agenda
              .of(connection)
              .filter(one -> agenda.isOrder(one, Task.STOP) || agenda.isOrder(one, Task.MIGRATE_TO))
              .toList();
      boolean connected = !connection.status().running().isEmpty();
      if (connected && ends.isEmpty()) {
        continue;
      }
      for (Action notify : agenda.on(node).filter(one -> one.is(Task.NOTIFY)).toList()) {
        boolean early = connected && agenda.meta(notify, "notify_operation").matches("stop|demote");
        if (early && Collections.disjoint(agenda.ordered.inputs().upTo(List.of(notify)), ends)) {
          agenda.order(notify, ends.stream());
          continue;
        }
        agenda.hold(starts, Stream.of(notify));
        if (early) {
          // Plan again after the connection has migrated, to notify through the new host.
          agenda
              .of(connection)
              .filter(one -> one.is(Task.MIGRATE_FROM))
              .forEach(agenda::replanAfter);
        }
      }
    }
  }

  /**
   * Connects a guest before its machine stops, and then makes the DC plan again. The resources on
   * the guest can be stopped only through that connection. Without this step, the plan would
   * connect the guest only after the machine's restart, or never.
   */
  void connectBeforeStops() {
    for (Node guest :
        Iterables.filter(agenda.cluster.nodes(), one -> one.reconnects() || hasOnlyClaims(one))) {
      Resource connection = requireNonNull(guest.connection());
      Resource machine = guest.machine().orElseThrow();
      if (restartsInPlace(agenda.ordered, machine) || stopsForGood(agenda.ordered, machine)) {
        Stream<Action> later =
            Stream.concat(Stream.of(connection, machine), guest.running().stream())
                .flatMap(agenda::of);
        agenda.hold(List.of(connect(connection, machine)), Stream.concat(later, agenda.on(guest)));
      }
    }
  }

  /** Whether a disconnected guest has a claim for a resource that is missing from the CIB. */
  private boolean hasOnlyClaims(Node guest) {
    return guest
            .machine()
            .map(one -> one.status().onlyRunning())
            .filter(LedgerNameResolver::isReachable)
            .isPresent()
        && requireNonNull(guest.connection()).status().running().isEmpty()
        && agenda.on(guest).noneMatch(Action::isFencing)
        && agenda.underWay.claims().stream()
            .filter(claim -> NodeName.same(claim.node().value(), guest.name()))
            .anyMatch(claim ->
                !claim.resource().equals(Claim.ANY)
                    && agenda.subjects.named(claim.resource()).isEmpty());
  }

  /** Adds the connection's start, after the operations that earlier plans have begun or owe. */
  private Action connect(Resource connection, Resource machine) {
    Node place = requireNonNull(machine.status().onlyRunning());
    Action start =
        agenda.owe(
            Action.Name.of(connection, Task.START, 0),
            agenda.host(place).orElse(place),
            ImmutableMap.of());
    agenda.replanAfter(start);
    agenda.order(
        agenda.all(one -> one.resource() == machine && agenda.ordered.isOwed(one)).stream(), start);
    agenda.order(
        Stream.of(connection, machine)
            .flatMap(one -> agenda.underWay.entriesOf(one.id()).stream())
            .filter(one -> agenda.underWay.runs(one) && one.call().hasEffect())
            .map(agenda.ledger::begun),
        start);
    return start;
  }
}
