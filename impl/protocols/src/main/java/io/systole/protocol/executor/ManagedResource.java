package io.systole.protocol.executor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.AgentName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Task;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A resource as this node's executor knows it.
 *
 * @param waiting the queued calls, the next one first
 * @param unwanted whether the running call's result will be discarded
 * @param recurring the recurring calls, whether running, queued or waiting for their timer
 * @param started the order that started the resource, or the probe that found it active. A stop
 *     uses this order's agent and parameters, even if the configuration has changed since. For
 *     example, a stop must remove the old IP address, not a newly configured address.
 */
@RecordBuilder
public record ManagedResource(
    String id,
    AgentName agent,
    ImmutableList<Call> waiting,
    Optional<Call> running,
    boolean unwanted,
    ImmutableSortedMap<OperationKey, RecurringCall> recurring,
    History history,
    Optional<OperationOrder> started,
    LocalClaim claim)
    implements ManagedResourceBuilder.With {

  static ManagedResource unknown(String id, AgentName agent) {
    return new ManagedResource(
        id,
        agent,
        ImmutableList.of(),
        Optional.empty(),
        false,
        ImmutableSortedMap.of(),
        History.EMPTY,
        Optional.empty(),
        LocalClaim.NONE);
  }

  boolean has(TransitionKey key) {
    return Iterables.any(active(), call -> call.order().key().equals(key))
        || Iterables.any(recurring.values(), again -> again.call().order().key().equals(key));
  }

  ImmutableList<Call> active() {
    if (running.isEmpty()) {
      return waiting;
    }
    return waiting.isEmpty()
        ? ImmutableList.of(running.get())
        : ImmutableList.<Call>builder().add(running.get()).addAll(waiting).build();
  }

  Stream<Call> unreported() {
    return Stream.concat(running.stream().filter(_ -> !unwanted), waiting.stream())
        .filter(call -> !call.again());
  }

  boolean isActive(long callId) {
    return Iterables.any(active(), call -> call.id() == callId);
  }

  /** The order that established this node's connection to a remote node, if it is still up. */
  public Optional<OperationOrder> connection() {
    return history
        .last()
        .filter(last ->
            agent.isConnection()
                && last.outcome().rcCode() == OcfResult.OK
                && history.failure().filter(failed -> failed.callId() > last.callId()).isEmpty())
        .map(RecordedResult::order)
        .filter(
            order -> !order.operation().isStop() && order.operation().task() != Task.MIGRATE_TO);
  }

  boolean isForgettable() {
    return waiting.isEmpty()
        && running.isEmpty()
        && recurring.isEmpty()
        && history.isEmpty()
        && started.isEmpty()
        && claim == LocalClaim.NONE;
  }

  /** Whether this is a fence device whose last operation was a successful start. */
  public boolean isStartedFenceDevice() {
    return agent.isFenceDevice()
        && history
            .last()
            .filter(e -> e.order().operation().task() == Task.START && !e.isFailure())
            .isPresent();
  }

  /**
   * Whether the resource may be active on the node: a call is changing it, or its last result does
   * not show it as stopped. Always false for a fence device.
   */
  public boolean isHeld() {
    if (agent.isFenceDevice()) {
      return false;
    }
    return running.filter(ManagedResource::changes).isPresent()
        || history.last().filter(entry -> !entry.showsStopped()).isPresent();
  }

  boolean isDue() {
    return !agent.isFenceDevice() && waiting.stream().anyMatch(ManagedResource::changes);
  }

  private static boolean changes(Call call) {
    return call.operation().task() != Task.MONITOR && !call.operation().isNotification();
  }

  /** Returns an order from which to read the resource's current agent and parameters. */
  public Optional<OperationOrder> holdingOrder() {
    return started
        .or(() -> running.map(Call::order))
        .or(() -> history.last().map(RecordedResult::order));
  }

  /**
   * Returns the state to store in the journal. Repeat runs, such as a monitor's second and later
   * runs, are left out. They would cause a write each time, and are resumed after a restart anyway.
   */
  ManagedResource lasting() {
    ManagedResource lasting = waiting.isEmpty() ? this : withWaiting(only(call -> !call.again()));
    if (history.notified().isPresent()) {
      lasting = lasting.with(history.withoutNotification());
    }
    return running.filter(Call::again).isPresent() ? lasting.idle() : lasting;
  }

  ManagedResource with(AgentName newAgent) {
    return withAgent(newAgent);
  }

  ManagedResource with(LocalClaim newClaim) {
    return withClaim(newClaim);
  }

  /**
   * Drops the calls and the history, so that the DC probes the resource. If the resource might
   * still be active, its possible role and the parameters of its last start are kept.
   *
   * <p>Spec: {@code OnlyClaim} of ExecutorNode and of ParametersNode.
   */
  ManagedResource onlyClaim() {
    return unknown(id, agent)
        .with(claim)
        .withStarted(started.filter(_ -> claim != LocalClaim.NONE));
  }

  ManagedResource awaiting(Call call) {
    return withRunning(Optional.of(call)).withUnwanted(true);
  }

  ManagedResource running(Call call) {
    return withRunning(Optional.of(call)).withUnwanted(false);
  }

  ManagedResource with(History newHistory) {
    return withHistory(newHistory);
  }

  ManagedResource withWaiting(Iterable<Call> calls) {
    return withWaiting(ImmutableList.copyOf(calls));
  }

  ManagedResource queue(Call call) {
    return withWaiting(ImmutableList.<Call>builder().addAll(waiting).add(call).build());
  }

  ManagedResource queueFirst(Call call) {
    return withWaiting(ImmutableList.<Call>builder().add(call).addAll(waiting).build());
  }

  ManagedResource run() {
    Call call = waiting.getFirst();
    OperationKey operation = call.operation();
    Call next =
        call.order().isAboutLastStart() && started.isPresent()
            ? call.with(call.order().asStartedBy(started.get()))
            : call;
    return new ManagedResource(
        id,
        agent,
        waiting.subList(1, waiting.size()),
        Optional.of(next),
        false,
        recurring,
        history,
        operation.isStart() ? Optional.of(call.order()) : started,
        claim.during(call.order()));
  }

  /**
   * Returns the history entry for a result.
   *
   * <p>A reload is recorded as a start, or as a promotion if the resource is promoted. A probe that
   * finds the resource active is recorded with the parameters of the last start.
   *
   * <p>A migration overwrites the start's entry, and a demotion overwrites the promotion's entry.
   * The new entry keeps the overwritten call id. Call ids grow, so the scheduler can still see that
   * the resource was started or promoted after its last failure.
   */
  RecordedResult recorded(RecordedResult entry) {
    if (entry.order().operation().isProbe() && entry.outcome().findsActive()) {
      return started
          .filter(start -> start.agent().equals(entry.order().agent()))
          .map(entry::asStartedBy)
          .orElse(entry);
    }
    Task task = entry.order().operation().task();
    if (history.failure().isPresent() && (task == Task.DEMOTE || task == Task.MIGRATE_TO)) {
      return history
          .last()
          .filter(last -> !last.isFailure())
          .filter(last ->
              task == Task.DEMOTE ? last.showsPromoted() : last.order().operation().isStart())
          .map(entry::after)
          .orElse(entry);
    }
    return entry.order().operation().isReload() && !entry.isFailure()
        ? entry.as(
            history.last().filter(RecordedResult::showsPromoted).isPresent()
                ? Task.PROMOTE.word()
                : Task.START.word())
        : entry;
  }

  /**
   * Whether the resource might still run although a probe has found it stopped. This happens if the
   * parameters have changed since the start, because the probe checks only the new parameters.
   */
  boolean mayRunAsStarted(RecordedResult entry) {
    OperationOrder probe = entry.order();
    return probe.operation().isProbe()
        && entry.outcome().rcCode() == OcfResult.NOT_RUNNING
        && !agent.isFenceDevice()
        && started
            .filter(start ->
                start.agent().equals(probe.agent()) && !probe.asStartedBy(start).equals(probe))
            .isPresent();
  }

  /** Probes again with the parameters of the last start, which the resource might still use. */
  ManagedResource probeAsStarted() {
    Call probe = running.orElseThrow();
    OperationOrder again = probe.order().asStartedBy(started.orElseThrow());
    return idle().withStarted(Optional.of(again)).queueFirst(probe.with(again));
  }

  /**
   * Whether the running call is a second probe, which uses the parameters of the last start. A
   * probe with changed parameters can miss a resource that still runs, such as an old IP address.
   */
  public boolean repeatsProbe() {
    return running
        .filter(call -> call.operation().isProbe() && !call.isReprobe())
        .filter(call -> started.equals(Optional.of(call.order())))
        .isPresent();
  }

  /**
   * Records the result of the running call. The executor remembers the parameters of the last
   * start, and uses them for the stop. If a probe fails with those old parameters, they are
   * forgotten. They might name a program that was removed, and the stop would then fail too.
   *
   * <p>Spec: ParametersNode!Ended.
   */
  ManagedResource ended(RecordedResult entry) {
    OperationKey operation = entry.order().operation();
    ManagedResource ended = idle().with(history.with(recorded(entry)));
    boolean foundStopped = operation.isProbe() && entry.outcome().rcCode() == OcfResult.NOT_RUNNING;
    if (foundStopped
        || (operation.isStop() && !entry.isFailure())
        || (repeatsProbe() && !entry.outcome().findsActive())) {
      return ended.withStarted(Optional.empty());
    }
    if (operation.isProbe() && entry.outcome().findsActive() && started.isEmpty()) {
      return ended.withStarted(Optional.of(entry.order()));
    }
    if (entry.isFailure()) {
      return ended;
    }
    return operation.isReload() ? ended.withStarted(Optional.of(entry.order())) : ended;
  }

  /** Removes the failure from the history. A monitor that still fails reports it again. */
  ManagedResource withoutFailure(RecordedResult failure) {
    ManagedResource cleaned = with(history.withoutFailure());
    return Optional.ofNullable(recurring.get(failure.order().operation()))
        .filter(recurrence -> !recurrence.isNews(failure.outcome()))
        .map(recurrence -> cleaned.recur(RecurringCall.first(recurrence.call())))
        .orElse(cleaned);
  }

  ManagedResource idle() {
    return withRunning(Optional.empty()).withUnwanted(false);
  }

  ManagedResource disown() {
    return withUnwanted(true);
  }

  ManagedResource recur(RecurringCall recurrence) {
    return withRecurring(
        SortedCollections.with(recurring, recurrence.call().operation(), recurrence));
  }

  ManagedResource cease(OperationKey operation) {
    return withWaiting(only(call -> !call.operation().equals(operation)))
        .withRecurring(SortedCollections.without(recurring, operation));
  }

  private ImmutableList<Call> only(Predicate<Call> wanted) {
    return waiting.stream().filter(wanted).collect(ImmutableList.toImmutableList());
  }
}
