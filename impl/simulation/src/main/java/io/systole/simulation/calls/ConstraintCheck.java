package io.systole.simulation.calls;

import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Service.Trait;
import io.systole.simulation.calls.Stays.Stay;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks mandatory orders in both directions, and the capacity of nodes. */
record ConstraintCheck(Chronicle run) {

  Stream<Finding> findings() {
    return Stream.of(
            run.services()
                .flatMap(then ->
                    then.first().map(run::service).stream()
                        .flatMap(first ->
                            then.is(Trait.CLONED) ? orderOnNode(first, then) : order(first, then))),
            run.services().filter(one -> one.is(Trait.HEAVY)).flatMap(this::capacity),
            run.services()
                .filter(one -> one.is(Trait.GUEST) || one.is(Trait.CONTAINER))
                .flatMap(this::guest))
        .flatMap(found -> found);
  }

  private Stream<Finding> order(Service first, Service then) {
    String reverse = first.is(Trait.PROMOTABLE) ? "demote" : "stop";
    return Stream.concat(
            run.operations(then)
                .filter(call -> call.is("start") && !isReady(first, call.begin()))
                .map(call ->
                    Rule.START_ORDER.broken(call, "begins before " + first.id() + " is ready")),
            run.instances(first)
                .flatMap(run::operations)
                .filter(call -> call.is(reverse) && endsService(first, call))
                .filter(call -> mustStop(first, then, call))
                .flatMap(call ->
                    heldAt(then, call.begin())
                        .filter(stay -> !isLeftAlone(then, stay.node(), call.begin()))
                        .map(stay ->
                            Rule.STOP_ORDER.broken(
                                call, "begins while " + stay.node() + " holds " + then.id()))))
        .filter(found -> binds(first, found.at()) && binds(then, found.at()));
  }

  /** The members of a cloned group depend on each other only within one instance. */
  private Stream<Finding> orderOnNode(Service first, Service then) {
    return Stream.concat(
            run.operations(then)
                .filter(call -> call.is("start"))
                .filter(call ->
                    run.stays(first)
                        .started()
                        .noneMatch(stay ->
                            stay.node().equals(call.node()) && stay.span().contains(call.begin())))
                .map(call ->
                    Rule.START_ORDER.broken(call, "begins before " + first.id() + " is ready")),
            run.operations(first)
                .filter(call -> call.is("stop"))
                .filter(call ->
                    heldAt(then, call.begin()).anyMatch(stay -> stay.node().equals(call.node())))
                .map(call ->
                    Rule.STOP_ORDER.broken(call, "begins while its node holds " + then.id())))
        .filter(found -> binds(first, found.at()));
  }

  private Stream<Stay> ready(Service first) {
    return run.instances(first).flatMap(one -> run.stays(one).ready());
  }

  /**
   * As in Pacemaker, an instance of a clone or bundle restarts only the dependents that it takes
   * along.
   */
  private boolean mustStop(Service first, Service then, Call call) {
    boolean takenAlong =
        !first.is(Trait.BUNDLED) && (!first.is(Trait.CLONED) || then.is(Trait.COLOCATED));
    return takenAlong
        || run.operations(then)
            .anyMatch(other ->
                other.is("stop")
                    && other
                        .span()
                        .widened(-Chronicle.PROPAGATION_MILLIS, 0)
                        .contains(call.begin()));
  }

  /**
   * The cluster may not stop an unmanaged dependent. As in Pacemaker, its base then waits only for
   * the operation that the dependent has begun.
   */
  private boolean isLeftAlone(Service dependent, String node, long moment) {
    Span ordered =
        Span.at(moment).widened(Chronicle.PROPAGATION_MILLIS, Chronicle.PROPAGATION_MILLIS);
    return (run.any(ordered, dependent.id(), Kind.MAINTENANCE)
            || run.any(ordered, node, Kind.MAINTENANCE))
        && run.operations(dependent)
            .noneMatch(call -> call.changesState() && call.span().widened(0, -1).contains(moment));
  }

  /**
   * A deletion removes the constraints, also before it is acknowledged. The parts of a split
   * cluster act on their own.
   */
  private boolean binds(Service service, long moment) {
    long acknowledged =
        run.spans(service.id(), Kind.EDIT)
            .filter(edit -> edit.contains(moment))
            .mapToLong(Span::until)
            .reduce(moment, Math::max);
    return !run.any(Span.at(acknowledged), service.id(), Kind.DELETED)
        && !run.any(
            Span.at(moment).widened(0, Chronicle.PROPAGATION_MILLIS),
            service.id(),
            Kind.DELETED,
            Kind.TURMOIL);
  }

  private boolean isReady(Service first, long moment) {
    return ready(first).anyMatch(stay -> asKnown(stay).contains(moment))
        && run.operations(first)
            .noneMatch(call ->
                call.is("post-promote")
                    && call.span().contains(moment)
                    && !run.mayBeUnreported(call));
  }

  /** The cluster may not know of a crash until it has fenced the node. */
  private Span asKnown(Stay stay) {
    Span span = stay.span();
    if (run.nextDown(stay.node(), span.from()) != span.until()) {
      return span;
    }
    long known =
        run.spans(stay.node(), Kind.UNFENCED)
            .filter(lost -> lost.contains(span.until()))
            .mapToLong(Span::until)
            .max()
            .orElse(span.until());
    return new Span(span.from(), known + Chronicle.PROPAGATION_MILLIS);
  }

  /** Whether the call takes the last instance away. The stop that ends a migration does not. */
  private boolean endsService(Service first, Call call) {
    List<String> ready =
        ready(first).filter(stay -> asKnown(stay).contains(call.begin())).map(Stay::node).toList();
    return ready.equals(List.of(call.node())) && !run.completesMigration(call);
  }

  /** The stop of a guest that still holds a resource is a fencing, and needs a failure. */
  private Stream<Finding> guest(Service machine) {
    return run.operations(machine)
        .filter(call -> call.is("stop"))
        // The stop after a migration is on a node that the machine has left.
        .filter(
            stop -> heldAt(machine, stop.begin()).anyMatch(stay -> stay.node().equals(stop.node())))
        .flatMap(stop ->
            run.family(machine)
                .filter(inner -> inner.is(Trait.REMOTE) && !run.isForgotten(inner))
                .flatMap(inner ->
                    heldAt(inner, stop.begin())
                        .filter(stay ->
                            stop.span().contains(stay.span().until())
                                && machine.guest().equals(Optional.of(stay.node()))
                                && run.nextDown(stay.node(), stay.span().from())
                                    == stay.span().until()
                                && !hasFailed(machine, stay.span().cutAt(stop.begin()))
                                && !leavesWithHost(inner, stop))
                        .map(stay ->
                            Rule.STOP_ORDER.broken(
                                stop, "ends " + stay.node() + ", which holds " + inner.id()))));
  }

  /** A resource that the cluster may not stop does not keep a node from shutting down. */
  private boolean leavesWithHost(Service inner, Call machineStop) {
    Span moment = Span.at(machineStop.begin());
    return run.isHeld(inner, moment) && run.any(moment, machineStop.host(), Kind.AWAY);
  }

  private boolean hasFailed(Service machine, Span within) {
    return run.any(
            within.widened(Chronicle.REST_MILLIS, 0),
            machine.id(),
            Kind.FAILURE,
            Kind.DELETED,
            Kind.TURMOIL)
        || run.any(within, Kind.DOWN, Kind.EXECUTOR_RESTART)
        || run.family(machine).anyMatch(one -> run.asksForFencing(one, within))
        || run.family(machine)
            .flatMap(run::calls)
            .anyMatch(call -> call.result() == Call.Result.FAILED && call.span().overlaps(within));
  }

  private Stream<Finding> capacity(Service heavy) {
    return run.operations(heavy)
        .filter(call -> call.is("start", "migrate_to") && binds(heavy, call.begin()))
        .flatMap(call -> {
          String node = call.is("start") ? call.node() : call.target();
          return run.services()
              .filter(other ->
                  other.is(Trait.HEAVY) && !other.equals(heavy) && binds(other, call.begin()))
              .filter(other -> occupies(other, node, call.begin()))
              .map(other ->
                  Rule.CAPACITY.broken(call, "begins while " + other.id() + " fills " + node));
        });
  }

  private boolean occupies(Service service, String node, long moment) {
    return heldAt(service, moment).anyMatch(stay -> stay.node().equals(node))
        || run.operations(service)
            .anyMatch(call ->
                call.is("migrate_to")
                    && call.succeeded()
                    && call.target().equals(node)
                    && call.span().contains(moment));
  }

  private Stream<Stay> heldAt(Service service, long moment) {
    return run.stays(service).held().filter(stay -> stay.span().widened(0, -1).contains(moment));
  }
}
