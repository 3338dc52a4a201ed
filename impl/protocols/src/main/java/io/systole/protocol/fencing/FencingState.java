package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.View;
import java.util.Optional;

/**
 * The state of one fencer.
 *
 * @param incarnation identifies this process
 * @param counter the greatest counter of any operation id seen
 * @param rounds the running fencings that this node's clients have requested
 * @param calls the device calls that this node was asked to run
 * @param inquiries the peers' queries that wait until local agents report which nodes they can
 *     fence
 * @param leading for each target and action, the fencing that duplicate requests wait for
 * @param history all known fencings, including pending ones
 */
@RecordBuilder
public record FencingState(
    NodeName self,
    long incarnation,
    Surroundings surroundings,
    FencingConfiguration configuration,
    long counter,
    ImmutableSortedMap<OperationId, Round> rounds,
    ImmutableSortedMap<CallId, DeviceCall> calls,
    ImmutableSortedMap<OperationId, PendingDeviceQuery> inquiries,
    ImmutableSortedMap<Aim, OperationId> leading,
    FencingHistory history)
    implements FencingStateBuilder.With {

  /** The most requests that a fencer serves at once. */
  public static final int MAX_ROUNDS = 64;

  /** The most device calls that a fencer tracks at once. */
  public static final int MAX_CALLS = 4096;

  /**
   * The view, the epoch and the time, as the fencer last learned them.
   *
   * @param view the current view; empty before the first view
   * @param epoch the greatest epoch seen
   * @param nowMillis the latest time that was reported, since 1970
   */
  public record Surroundings(Optional<View> view, Optional<Epoch> epoch, long nowMillis) {}

  /** The state of a fencer that has just started. */
  public static FencingState initial(NodeName self, long incarnation) {
    return new FencingState(
        self,
        incarnation,
        new Surroundings(Optional.empty(), Optional.empty(), 0),
        FencingConfiguration.EMPTY,
        0,
        ImmutableSortedMap.of(),
        ImmutableSortedMap.of(),
        ImmutableSortedMap.of(),
        ImmutableSortedMap.of(),
        FencingHistory.EMPTY);
  }

  public long nowMillis() {
    return surroundings.nowMillis();
  }

  public boolean isMember(NodeName node) {
    return surroundings.view().filter(v -> v.members().contains(node)).isPresent();
  }

  /** Whether {@code epoch} belongs to a DC that has been replaced. */
  public boolean isStale(Epoch epoch) {
    return surroundings.epoch().filter(seen -> epoch.compareTo(seen) < 0).isPresent();
  }

  public Optional<Round> round(OperationId id) {
    return Optional.ofNullable(rounds.get(id));
  }

  public Optional<DeviceCall> call(CallId id) {
    return Optional.ofNullable(calls.get(id));
  }

  /** The history, plus successes that a client already knows but the peers have yet to get. */
  public FencingHistory historyAsTold() {
    FencingHistory told = history;
    for (Round round : rounds.values()) {
      if (round.isToldAtOnce() && round.phase() instanceof RoundPhase.Concluding concluding) {
        told = told.plus(concluding.result().record());
      }
    }
    return told;
  }

  FencingState with(Surroundings newSurroundings) {
    return withSurroundings(newSurroundings);
  }

  FencingState withView(View view) {
    return with(
        new Surroundings(Optional.of(view), surroundings.epoch(), surroundings.nowMillis()));
  }

  FencingState withEpoch(Epoch epoch) {
    return isStale(epoch)
        ? this
        : with(new Surroundings(surroundings.view(), Optional.of(epoch), surroundings.nowMillis()));
  }

  FencingState withNow(long nowMillis) {
    return with(new Surroundings(surroundings.view(), surroundings.epoch(), nowMillis));
  }

  FencingState with(FencingConfiguration newConfiguration) {
    return withConfiguration(newConfiguration);
  }

  FencingState with(Round round) {
    return withRounds(SortedCollections.with(rounds, round.id(), round));
  }

  FencingState withoutRound(OperationId id) {
    return withRounds(SortedCollections.without(rounds, id));
  }

  FencingState with(DeviceCall call) {
    return withCalls(SortedCollections.with(calls, call.id(), call));
  }

  FencingState withoutCall(CallId id) {
    return withCalls(SortedCollections.without(calls, id));
  }

  FencingState with(FencingHistory newHistory) {
    long seen = newHistory.records().isEmpty() ? 0 : newHistory.records().lastKey().counter();
    return withCounter(Math.max(counter, seen)).withHistory(newHistory);
  }
}
