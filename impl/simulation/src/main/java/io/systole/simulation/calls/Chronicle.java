package io.systole.simulation.calls;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import io.systole.simulation.calls.Incident.Kind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The calls and incidents of a finished run, and the questions that several checks have. */
public final class Chronicle {

  /** The time in which a healthy cluster learns of a fact. */
  static final long PROPAGATION_MILLIS = 5_000;

  /** A cluster that does nothing for so long has finished its work. */
  public static final long REST_MILLIS = 40_000;

  private final ImmutableMap<String, Service> services;
  private final ImmutableList<Call> operations;
  private final ImmutableListMultimap<String, Call> byResource;
  private final ImmutableListMultimap<Kind, Incident> incidents;
  private final Map<String, Stays> stays = new TreeMap<>();
  private final long end;
  private final Tries tries;

  /**
   * @param runs in the order in which they began
   */
  public Chronicle(List<Service> services, List<Call> runs, List<Incident> incidents, long end) {
    this.tries = new Tries(runs);
    List<Call> calls = tries.calls();
    this.services = Maps.uniqueIndex(services, Service::id);
    this.operations = ImmutableList.copyOf(Iterables.filter(calls, call -> !call.is("monitor")));
    this.byResource = Multimaps.index(calls, Call::resource);
    this.incidents = Multimaps.index(incidents, Incident::kind);
    this.end = end;
  }

  Tries tries() {
    return tries;
  }

  long end() {
    return end;
  }

  Stream<Service> services() {
    return services.values().stream();
  }

  Service service(String id) {
    return Objects.requireNonNull(services.get(id), id);
  }

  /** The resource and all that are related to it. */
  Stream<Service> family(Service service) {
    return services().filter(other -> other.family().equals(service.family()));
  }

  /** The instances of a unique clone's member, or else the resource itself. */
  Stream<Service> instances(Service service) {
    return services().filter(other -> other.primitive().equals(service.primitive()));
  }

  /** All calls but recurring monitors. */
  Stream<Call> operations() {
    return operations.stream();
  }

  Stream<Call> operations(Service service) {
    return operations().filter(call -> call.resource().equals(service.id()));
  }

  Stream<Call> calls(Service service) {
    return byResource.get(service.id()).stream();
  }

  /** The calls of a resource, in one list per node. */
  Stream<List<Call>> callsByNode(Service service) {
    return calls(service)
        .collect(Collectors.groupingBy(Call::node, TreeMap::new, Collectors.toList()))
        .values()
        .stream();
  }

  Stays stays(Service service) {
    return stays.computeIfAbsent(service.id(), _ -> new Stays(this, service));
  }

  public Stream<Incident> incidents(Kind... kinds) {
    return Stream.of(kinds).flatMap(kind -> incidents.get(kind).stream());
  }

  Stream<Span> spans(Kind... kinds) {
    return incidents(kinds).map(Incident::span);
  }

  /** The incidents of one node or resource, with those of the whole cluster. */
  Stream<Span> spans(String subject, Kind... kinds) {
    return incidents(kinds)
        .filter(one -> one.subject().isEmpty() || one.subject().equals(subject))
        .map(Incident::span);
  }

  boolean any(Span within, Kind... kinds) {
    return spans(kinds).anyMatch(within::overlaps);
  }

  boolean any(Span within, String subject, Kind... kinds) {
    return spans(subject, kinds).anyMatch(within::overlaps);
  }

  /** The first loss of a node's power from a moment on. */
  long nextDown(String node, long moment) {
    return spans(node, Kind.DOWN)
        .mapToLong(Span::from)
        .filter(from -> from >= moment)
        .min()
        .orElse(Span.OPEN);
  }

  /** Whether it is the arrival of a migration, or the next call on the node that it has left. */
  boolean completesMigration(Call call) {
    return call.is("migrate_from")
        || operations(service(call.resource()))
            .filter(other ->
                other.changesState()
                    && other.node().equals(call.node())
                    && other.begin() < call.begin())
            .reduce((_, later) -> later)
            .filter(previous -> previous.is("migrate_to") && previous.succeeded())
            .isPresent();
  }

  /** Whether the cluster may have had no way to learn a call's result. */
  boolean mayBeUnreported(Call call) {
    Span span = call.span().widened(0, PROPAGATION_MILLIS);
    return call.result() == Call.Result.INTERRUPTED
        || any(span, call.node(), Kind.DOWN, Kind.TURMOIL)
        || any(span, call.node(), Kind.EXECUTOR_RESTART)
        || any(span, call.host(), Kind.DOWN, Kind.EXECUTOR_RESTART);
  }

  /** The times in which an administrator or a policy may keep the cluster from acting on it. */
  Stream<Span> holds(Service service) {
    return Stream.of(
            incidents(Kind.MAINTENANCE)
                .filter(one ->
                    !services.containsKey(one.subject())
                        || service(one.subject()).family().equals(service.family()))
                .map(Incident::span),
            family(service)
                .filter(one -> one.is(Service.Trait.TICKET_FREEZES))
                .flatMap(_ -> spans(Kind.REVOKED)),
            family(service)
                .filter(one -> one.is(Service.Trait.HOLDS_PRIMARY))
                .flatMap(one -> new HoldCheck(this).times(one)),
            family(service).flatMap(this::untilCleanUp))
        .flatMap(spans -> spans);
  }

  boolean isHeld(Service service, Span within) {
    return holds(service).anyMatch(within::overlaps);
  }

  /** The times from each failure that awaits a clean-up until that of all resources. */
  Stream<Span> untilCleanUp(Service service) {
    return failures(service)
        .filter(_ -> service.is(Service.Trait.AWAITS_CLEANUP))
        .map(this::untilCleanUp);
  }

  Span untilCleanUp(Span failure) {
    return new Span(
        failure.from(),
        spans("", Kind.CLEANUP)
            .mapToLong(Span::until)
            .filter(until -> until > failure.until() + Service.MONITOR_MILLIS)
            .min()
            .orElse(Span.OPEN));
  }

  /** Whether the {@code on-fail} or the ticket of a resource has called for a fencing. */
  boolean asksForFencing(Service service, Span within) {
    return (service.is(Service.Trait.FAILURE_FENCES)
            && failures(service).anyMatch(within::overlaps))
        || (service.is(Service.Trait.TICKET_FENCES) && any(within, Kind.REVOKED));
  }

  private Stream<Span> failures(Service service) {
    return Stream.concat(
        spans(service.id(), Kind.FAILURE),
        calls(service).filter(Chronicle::hasFailed).map(Call::span));
  }

  /** As in Pacemaker, a refresh makes the cluster forget a deleted resource that still runs. */
  boolean isForgotten(Service service) {
    return spans(service.id(), Kind.DELETED)
        .flatMap(deleted -> untilRest(deleted.from()).stream())
        .anyMatch(
            work -> spans(service.id(), Kind.CLEANUP).map(Span::from).anyMatch(work::contains));
  }

  /** Whether the run has ended at rest. */
  boolean endsAtRest() {
    return untilRest(end - REST_MILLIS).isPresent();
  }

  /** Whether a related resource failed, or an administrator changed its goal. */
  boolean hasNewGoal(Service service, Span within) {
    return isHeld(service, within)
        || family(service)
            .anyMatch(one ->
                any(within, one.id(), Kind.EDIT, Kind.FAILURE, Kind.DELETED)
                    || calls(one)
                        .anyMatch(call -> call.span().overlaps(within) && hasFailed(call)));
  }

  private static boolean hasFailed(Call call) {
    return switch (call.result()) {
      case FAILED -> true;
      case INTERRUPTED -> !call.is("monitor");
      case NOT_RUNNING -> call.is("monitor");
      case OK, PROMOTED, RUNNING -> false;
    };
  }

  /** The time from a moment until the cluster has rested; empty if the run ends before that. */
  Optional<Span> untilRest(long moment) {
    Stream<Span> busy =
        Stream.concat(
            operations().map(Call::span),
            spans(Kind.UNFENCED, Kind.TURMOIL, Kind.DAEMON_RESTART, Kind.EXECUTOR_RESTART));
    return new Span(moment, end)
        .firstGap(busy, REST_MILLIS - 1)
        .map(rest -> new Span(moment, rest.from() + REST_MILLIS - 1));
  }
}
