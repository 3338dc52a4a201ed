package io.systole.simulation.calls;

import com.google.common.collect.Streams;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Service.Trait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks promise 9 and the intervals of monitors. It takes each time in which an action is due,
 * removes the parts in which the action has a reason to wait, and limits each part that is left.
 */
record DelayCheck(Chronicle run) {

  /** Enough for a monitor to notice a failure, and for an election after it. */
  private static final long PATIENCE_MILLIS = Service.MONITOR_MILLIS + 20_000;

  /** The interval and the timeout of a connection's monitor, and one failed attempt to connect. */
  private static final long RECONNECTION_MILLIS = 150_000;

  /** The default of {@code node-action-limit} on the two processors of a simulated node. */
  private static final int ACTION_LIMIT = 4;

  Stream<Finding> findings() {
    List<Span> full = fullNodes();
    return run.services()
        .flatMap(service -> {
          List<Span> needed = dependencies(service).toList();
          List<Span> all =
              Stream.of(needed.stream(), full.stream(), bans(service))
                  .flatMap(spans -> spans)
                  .toList();
          return Stream.of(
                  recoveries(service, all),
                  protectiveStops(service, needed),
                  monitors(service, all))
              .flatMap(found -> found);
        });
  }

  private Stream<Finding> recoveries(Service service, List<Span> reasons) {
    return Stream.of(service.id(), Service.promoted(service.id()))
        .flatMap(name ->
            run.spans(name, Kind.OUTAGE)
                .flatMap(outage -> waited("the recovery of " + name, outage, reasons)));
  }

  private Stream<Finding> protectiveStops(Service service, List<Span> reasons) {
    boolean stopsWithoutTicket =
        service.is(Trait.TICKETED)
            && Stream.of(Trait.TICKET_DEMOTES, Trait.TICKET_FENCES, Trait.TICKET_FREEZES)
                .noneMatch(service::is);
    return (stopsWithoutTicket
            ? run.incidents(Kind.NO_QUORUM, Kind.REVOKED)
            : run.incidents(Kind.NO_QUORUM))
        .flatMap(loss ->
            run.stays(service)
                .started()
                .flatMap(stay ->
                    waited(
                        "the stop of "
                            + service.id()
                            + " on "
                            + stay.node()
                            + " for "
                            + loss.kind(),
                        new Span(
                            Math.max(loss.span().from(), stay.span().from()),
                            Math.min(loss.span().until(), stay.span().until())),
                        reasons)));
  }

  private Stream<Finding> waited(String action, Span due, List<Span> reasons) {
    return due.cutAt(run.end()).firstGap(reasons.stream(), PATIENCE_MILLIS).stream()
        .map(gap -> {
          Optional<Call> blocker =
              run.operations()
                  .filter(call -> call.span().contains(gap.from() + PATIENCE_MILLIS / 2))
                  .max(Comparator.comparing(call -> call.is("fence")));
          return blocker
              .map(call -> call.is("fence") ? Rule.NO_WAIT_FOR_FENCING : Rule.NO_WAIT_FOR_OPERATION)
              .orElse(Rule.NO_IDLE_WAIT)
              .broken(
                  gap.from(),
                  action + " waits " + gap + blocker.map(call -> " beside " + call).orElse(""));
        });
  }

  private Stream<Finding> monitors(Service service, List<Span> reasons) {
    if (service.is(Trait.CONTAINER)) {
      return Stream.empty(); // a bundle sets its own interval
    }
    List<Finding> found = new ArrayList<>();
    for (List<Call> calls : run.callsByNode(service).toList()) {
      for (int i = 0; i < calls.size(); i++) {
        Call last = calls.get(i);
        Span silence =
            new Span(last.end(), i + 1 < calls.size() ? calls.get(i + 1).begin() : run.end());
        if (silence.length() > PATIENCE_MILLIS && last.succeeded() && isStarted(service, last)) {
          Span due = silence.cutAt(run.nextDown(last.node(), last.end()));
          Stream<Span> waits =
              needsOrder(service, last, due)
                  ? Stream.concat(reasons.stream(), fencings().map(Call::span))
                  : Stream.empty();
          due.firstGap(waits, PATIENCE_MILLIS)
              .ifPresent(gap ->
                  found.add(
                      Rule.MONITOR_INTERVAL.broken(
                          gap.from(),
                          service.id() + " on " + last.node() + " is not monitored " + gap)));
        }
      }
    }
    return found.stream();
  }

  private boolean isStarted(Service service, Call last) {
    return !last.is("migrate_to")
        && run.stays(service)
            .started()
            .anyMatch(stay -> stay.node().equals(last.node()) && stay.span().contains(last.end()));
  }

  /** Whether the DC may have to order the monitor. Otherwise it recurs, and waits for nothing. */
  private boolean needsOrder(Service service, Call last, Span silence) {
    Span around = silence.widened(PATIENCE_MILLIS, 0);
    return !last.is("monitor")
        || last.isRemote()
        || service.is(Trait.PROMOTABLE)
        || run.isHeld(service, around)
        || run.any(around, service.id(), Kind.EDIT, Kind.CLEANUP, Kind.DELETED)
        || run.any(around, last.node(), Kind.EXECUTOR_RESTART, Kind.TURMOIL);
  }

  /** The times in which the resource may not start. */
  private Stream<Span> bans(Service service) {
    return Stream.of(
            run.spans(Kind.NO_QUORUM),
            // With requires=fencing, no resource starts while a node is unclean.
            run.spans(Kind.UNFENCED),
            fencings().map(this::queued),
            withoutRoom(service),
            unheardGuests(),
            run.family(service)
                .flatMap(one ->
                    one.is(Trait.TICKETED)
                        ? run.spans(one.id(), Kind.REVOKED, Kind.DELETED, Kind.DISABLED)
                        : run.spans(one.id(), Kind.DELETED, Kind.DISABLED)))
        .flatMap(spans -> spans);
  }

  /**
   * A DC without the claims of a guest has to ask it or stop it. It can do neither while the
   * machine is unmanaged. Those claims are lost with the DC, or when all nodes leave.
   */
  private Stream<Span> unheardGuests() {
    return run.services()
        .filter(one -> one.is(Trait.GUEST))
        .flatMap(machine -> run.spans(machine.id(), Kind.MAINTENANCE))
        .filter(held ->
            run.any(held, Kind.DOWN) || run.spans(Kind.AWAY).filter(held::overlaps).count() > 2);
  }

  /**
   * The times in which no node may be left for the resource. One absent node is enough if capacity
   * counts. Otherwise it takes two.
   */
  private Stream<Span> withoutRoom(Service service) {
    List<Span> absent =
        Stream.concat(run.spans(Kind.AWAY, Kind.STANDBY), run.services().flatMap(run::untilCleanUp))
            .toList();
    boolean tight = run.family(service).anyMatch(one -> one.is(Trait.HEAVY));
    List<Span> all = Stream.concat(absent.stream(), run.spans(Kind.DOWN)).toList();
    return all.stream()
        .filter(one -> tight || all.stream().filter(one::overlaps).count() > 1)
        .filter(one ->
            tight
                || absent.stream().anyMatch(one::overlaps)
                || run.family(service).anyMatch(any -> any.is(Trait.REMOTE)));
  }

  /** The times in which any action of the resource may wait. */
  private Stream<Span> dependencies(Service service) {
    boolean remote = run.family(service).anyMatch(one -> one.is(Trait.REMOTE));
    Stream<Incident> losses =
        Stream.concat(
            run.incidents(Kind.UNFENCED),
            fencings().map(call -> new Incident(Kind.UNFENCED, call.resource(), queued(call))));
    return Stream.of(
            run.family(service).flatMap(run::operations).map(Call::span),
            run.family(service).flatMap(one -> run.spans(one.id(), Kind.EDIT, Kind.CLEANUP)),
            run.holds(service),
            failedStarts(service, remote),
            run.spans(Kind.TURMOIL, Kind.DAEMON_RESTART, Kind.EXECUTOR_RESTART),
            run.spans(Kind.DOWN)
                .map(down -> Span.at(down.from()).widened(0, remote ? RECONNECTION_MILLIS : 0)),
            losses
                .filter(loss -> remote || run.family(service).anyMatch(one -> mayHold(loss, one)))
                .map(Incident::span))
        .flatMap(spans -> spans);
  }

  /** The start of a connection is no call, but may fail whenever a remote node is out of reach. */
  private Stream<Span> failedStarts(Service service, boolean remote) {
    return Streams.concat(
            run.family(service)
                .flatMap(run::operations)
                .filter(call -> call.is("start") && !call.succeeded())
                .map(Call::span),
            run.spans(Kind.DISK_FULL),
            run.spans(Kind.DOWN, Kind.EXECUTOR_RESTART, Kind.TURMOIL)
                .filter(span -> remote && !span.isOpen()))
        .filter(_ -> service.is(Trait.FATAL_STARTS))
        .map(run::untilCleanUp);
  }

  /** Whether the cluster has to assume that a lost node holds the resource. */
  private boolean mayHold(Incident loss, Service service) {
    String node = loss.subject();
    long lost =
        run.spans(node, Kind.DOWN)
            .filter(down -> down.contains(loss.span().from()))
            .mapToLong(Span::from)
            .min()
            .orElse(loss.span().from());
    Span around = Span.at(lost).widened(PATIENCE_MILLIS, Chronicle.PROPAGATION_MILLIS);
    Span since = new Span(around.from(), loss.span().until());
    return run.stays(service)
            .held()
            .anyMatch(stay -> stay.node().equals(node) && stay.span().overlaps(since))
        // An order may have been on its way to the node, or its probe's result may be missing.
        || run.operations(service).anyMatch(call -> call.span().overlaps(around))
        || run.spans(node, Kind.DOWN, Kind.AWAY)
            .anyMatch(gone -> gone.until() < loss.span().until() && since.contains(gone.until()))
        || run.any(since, service.id(), Kind.CLEANUP, Kind.TURMOIL, Kind.NO_QUORUM);
  }

  /** A device runs one call at a time, so a fencing may have been due since the one before it. */
  private Span queued(Call fence) {
    return fencings()
        .filter(other ->
            other.begin() < fence.begin()
                && Span.at(other.end()).widened(0, 1000).contains(fence.begin()))
        .findFirst()
        .map(other -> new Span(queued(other).from(), fence.end()))
        .orElse(fence.span());
  }

  private Stream<Call> fencings() {
    return run.operations().filter(call -> call.is("fence"));
  }

  /** The times in which some node has no free place. A migration counts on both of its nodes. */
  private List<Span> fullNodes() {
    List<Span> full = new ArrayList<>();
    Map<String, List<Long>> endsByNode = new TreeMap<>();
    for (Call call : run.operations().filter(one -> !one.is("fence")).toList()) {
      for (String node :
          call.is("migrate_to") ? List.of(call.host(), call.target()) : List.of(call.host())) {
        List<Long> ends = endsByNode.computeIfAbsent(node, _ -> new ArrayList<>());
        ends.removeIf(end -> end <= call.begin());
        ends.add(call.end());
        ends.sort(Comparator.reverseOrder());
        if (ends.size() >= ACTION_LIMIT) {
          full.add(new Span(call.begin(), ends.get(ACTION_LIMIT - 1)));
        }
      }
    }
    return full;
  }
}
