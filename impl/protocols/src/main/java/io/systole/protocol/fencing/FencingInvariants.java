package io.systole.protocol.fencing;

import static com.google.common.collect.Iterables.all;
import static io.systole.kernel.Invariants.invariant;

import io.systole.kernel.Invariants;
import io.systole.protocol.fencing.RoundPhase.Announced;
import io.systole.protocol.fencing.RoundPhase.Concluding;
import io.systole.protocol.fencing.RoundPhase.Executing;
import io.systole.protocol.fencing.RoundPhase.Following;
import io.systole.protocol.fencing.RoundPhase.Querying;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The invariants of a fencer. Spec: {@code Fencing}, {@code History}. */
public final class FencingInvariants {

  public static final Invariants<FencingState> ALL =
      Invariants.of(
          invariant("RoundsAreOwn", each((state, round) -> isOwn(state, round.id()))),
          invariant("RoundsAreUndecided", each(FencingInvariants::isUndecided)),
          invariant("OwnPendingOperationsHaveRounds", FencingInvariants::ownPendingHaveRounds),
          invariant("PhaseFitsRound", each(FencingInvariants::phaseFits)),
          invariant("OnComesLast", each(FencingInvariants::onComesLast)),
          invariant("ExecutorIsMember", each(FencingInvariants::executorIsMember)),
          invariant("PendingOriginatorsAreMembers", FencingInvariants::pendingAreMembers),
          invariant("LeadersArePending", FencingInvariants::leadersArePending),
          invariant("NoNodeFencesItself", FencingInvariants::noNodeFencesItself),
          invariant("DevicesAreNotOverloaded", FencingInvariants::devicesAreNotOverloaded),
          invariant("SuccessHasExecutor", FencingInvariants::successHasExecutor),
          invariant("CounterIsGreatest", FencingInvariants::counterIsGreatest),
          invariant("CollectionsAreBounded", FencingInvariants::areBounded));

  private FencingInvariants() {}

  private static Predicate<FencingState> each(BiPredicate<FencingState, Round> holds) {
    return state -> all(state.rounds().values(), r -> holds.test(state, r));
  }

  private static boolean isOwn(FencingState state, OperationId id) {
    return id.originator().equals(state.self()) && id.incarnation() == state.incarnation();
  }

  private static boolean isUndecided(FencingState state, Round round) {
    return round.operation().isPending()
        && state.history().record(round.id()).filter(FencingRecord::isDecided).isEmpty();
  }

  private static boolean ownPendingHaveRounds(FencingState state) {
    return all(
        state.history().records().values(),
        r -> !r.isPending() || !isOwn(state, r.id()) || state.rounds().containsKey(r.id()));
  }

  private static boolean phaseFits(FencingState state, Round round) {
    return switch (round.phase()) {
      case Announced _ -> true;
      case Following following -> following.leader().compareTo(round.id()) < 0;
      case Querying querying -> !querying.awaited().isEmpty();
      case Executing executing ->
          executing.call().operation().equals(round.id())
              && !executing.progress().tried().contains(executing.attempt());
      case Concluding concluding ->
          concluding.result().record().id().equals(round.id())
              && concluding.result().record().isDecided();
    };
  }

  private static boolean onComesLast(FencingState state, Round round) {
    return !(round.phase() instanceof Executing executing)
        || executing.progress().steps().stream()
            .dropWhile(step -> step.action() != FencingAction.ON)
            .allMatch(step -> step.action() == FencingAction.ON);
  }

  private static boolean executorIsMember(FencingState state, Round round) {
    return !(round.phase() instanceof Executing executing)
        || !state.isMember(state.self())
        || state.isMember(executing.attempt().peer());
  }

  private static boolean pendingAreMembers(FencingState state) {
    return !state.isMember(state.self())
        || all(
            state.history().records().values(),
            r -> !r.isPending() || state.isMember(r.id().originator()));
  }

  private static boolean leadersArePending(FencingState state) {
    return all(
        state.leading().entrySet(),
        e ->
            state
                .history()
                .record(e.getValue())
                .filter(r -> r.isPending() && r.aim().equals(e.getKey()))
                .isPresent());
  }

  private static boolean noNodeFencesItself(FencingState state) {
    return all(
        state.calls().values(),
        call -> {
          Aim aim = call.order().aim();
          return aim.action().byTargetItself() || !aim.target().equals(state.self());
        });
  }

  private static boolean devicesAreNotOverloaded(FencingState state) {
    return all(
        state.calls().values(),
        call ->
            !call.isRunning()
                || call.device().actionLimit() <= 0
                || running(state, call.device()) <= call.device().actionLimit());
  }

  /**
   * Counts a device's running agents, but not those started under other device settings. A lowered
   * limit does not apply to agents that already run.
   */
  private static long running(FencingState state, FenceDevice device) {
    return state.calls().values().stream()
        .filter(c -> c.isRunning() && c.device().equals(device))
        .count();
  }

  private static boolean successHasExecutor(FencingState state) {
    return all(
        state.history().records().values(),
        r -> !r.hasSucceeded() || r.conclusion().flatMap(Conclusion::executor).isPresent());
  }

  private static boolean counterIsGreatest(FencingState state) {
    return all(state.history().records().keySet(), id -> id.counter() <= state.counter())
        && all(state.rounds().keySet(), id -> id.counter() <= state.counter());
  }

  private static boolean areBounded(FencingState state) {
    return state.history().records().size() <= FencingHistory.MAX_RECORDS
        && state.rounds().size() <= FencingState.MAX_ROUNDS
        && state.calls().size() <= FencingState.MAX_CALLS
        && state.configuration().devices().size() <= FencingConfiguration.MAX_DEVICES;
  }
}
