package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.fencing.FencingEffect.Multicast;
import io.systole.protocol.fencing.FencingEffect.NotifySubscribers;
import io.systole.protocol.fencing.FencingEffect.ReplyToClient;
import io.systole.protocol.fencing.FencingMessage.History;
import io.systole.protocol.fencing.FencingMessage.Result;
import io.systole.protocol.fencing.RoundPhase.Concluding;
import java.util.Optional;
import java.util.function.Predicate;

/** Maintains a fencer's history, and reports the operations that have ended. */
final class FencingHistoryHandler {

  private FencingHistoryHandler() {}

  /** Records a fencing's result, and notifies clients. Spec: {@code Fencing!DeliverResult}. */
  static Step<FencingState, FencingEffect> concluded(
      FencingState state, NodeName sender, Result result) {
    FencingRecord record = result.record();
    if (!record.id().originator().equals(sender)) {
      return Step.refuse(state, FencingRefusal.NOT_THE_ORIGINATOR);
    }
    if (state.history().record(record.id()).filter(FencingRecord::isDecided).isPresent()) {
      return Step.refuse(state, FencingRefusal.UNKNOWN_OPERATION);
    }
    return FencerStepBuilder.to(
            state.with(state.history().plus(record)), new NotifySubscribers(record))
        .then(s -> answer(s, record))
        .then(s -> FencingOriginator.leaderEnded(unled(s), result))
        .then(s -> FencingOriginator.doneByHand(s, result))
        .then(FencingHistoryHandler::tidy)
        .step();
  }

  private static FencerStepBuilder answer(FencingState state, FencingRecord record) {
    Optional<Round> own = state.round(record.id()).filter(r -> r.phase() instanceof Concluding);
    if (own.isEmpty()) {
      return FencerStepBuilder.to(state);
    }
    FencerStepBuilder over = FencerStepBuilder.to(state.withoutRound(record.id()));
    return own.get().isToldAtOnce()
        ? over
        : over.and(new ReplyToClient(own.get().request().handle(), record));
  }

  /** Merges a peer's history into this fencer's. Spec: {@code History!DeliverHistory}. */
  static Step<FencingState, FencingEffect> told(FencingState state, NodeName sender, History told) {
    FencingState aware = told.epoch().map(state::withEpoch).orElse(state);
    FencingHistory merged = state.history().merge(FencingHistory.of(told.records()));
    return FencerStepBuilder.to(aware.with(merged))
        .thenForEach(news(state.history(), merged), (s, r) -> notified(s, r))
        .then(s ->
            loseOperations(
                s,
                r ->
                    isOf(r, sender, told.incarnation())
                        || isOf(r, s.self(), s.incarnation())
                        || !s.isMember(r.id().originator())))
        .then(FencingHistoryHandler::settleOwn)
        .then(s -> FencingLevelRunner.repeatTo(s, sender))
        .then(s ->
            hasOldOfOurs(aware.with(merged))
                ? FencerStepBuilder.to(s, sendHistory(s))
                : FencerStepBuilder.to(s))
        .step();
  }

  /**
   * Whether a fencing that this fencer began before its restart is still listed as pending. Peers
   * mark such a fencing as lost only when they receive this fencer's history. A peer may have
   * learned of the fencing after that message, so the history must be sent again.
   */
  private static boolean hasOldOfOurs(FencingState state) {
    return !state.history().pending(r -> isOf(r, state.self(), state.incarnation())).isEmpty();
  }

  /**
   * Ends each of this node's fencing rounds for which the merged history has a result. During a
   * partition, the peers may have marked a fencing as lost. That fencing then fails here too, so
   * that the clients of all nodes receive the same result.
   */
  private static FencerStepBuilder settleOwn(FencingState state) {
    return FencerStepBuilder.to(state)
        .thenForEach(state.rounds().values(), FencingHistoryHandler::settle);
  }

  private static FencerStepBuilder settle(FencingState state, Round round) {
    Optional<FencingRecord> ended = state.history().record(round.id()).filter(r -> !r.isPending());
    if (ended.filter(FencingRecord::isDecided).isPresent()) {
      return answer(state, ended.get());
    }
    String reason = "the peers lost this fencer while the operation was under way";
    return ended.isEmpty() || round.phase() instanceof Concluding
        ? FencerStepBuilder.to(state)
        : FencingOriginator.conclude(state, round, FencingOriginator.failed(state, reason));
  }

  /** Whether an earlier fencer process of {@code node} began the operation. */
  private static boolean isOf(FencingRecord record, NodeName node, long presentIncarnation) {
    return record.id().originator().equals(node) && record.id().incarnation() != presentIncarnation;
  }

  private static ImmutableList<FencingRecord> news(FencingHistory before, FencingHistory after) {
    return after.records().values().stream()
        .filter(r -> !r.isPending())
        .filter(r -> before.record(r.id()).filter(old -> !old.endedAs(r)).isPresent())
        .collect(ImmutableList.toImmutableList());
  }

  private static FencerStepBuilder notified(FencingState state, FencingRecord record) {
    return FencerStepBuilder.to(state, new NotifySubscribers(record));
  }

  /** Sends the history, and resumes this node's fencings. Spec: {@code Fencing!ChangeView}. */
  static Step<FencingState, FencingEffect> viewChanged(FencingState state, View view) {
    FencingState fresh =
        state
            .withView(view)
            .withLeading(ImmutableSortedMap.of())
            .withInquiries(ImmutableSortedMap.of());
    if (!fresh.isMember(fresh.self())) {
      return Step.to(fresh);
    }
    return FencerStepBuilder.to(fresh, sendHistory(fresh))
        .then(s -> loseOperations(s, r -> !s.isMember(r.id().originator())))
        .then(FencingOriginator::viewChanged)
        .step();
  }

  /** Sends the whole history, because a peer may have missed the old view's last messages. */
  private static Multicast sendHistory(FencingState state) {
    return new Multicast(
        new History(
            state.incarnation(),
            state.surroundings().epoch(),
            state.history().records().values().asList()));
  }

  /**
   * Marks the matching pending operations as lost, since no originator will decide them.
   *
   * <p>Spec: {@code Fencing!LoseOriginator}.
   */
  private static FencerStepBuilder loseOperations(
      FencingState state, Predicate<FencingRecord> which) {
    ImmutableList<FencingRecord> lost =
        state.history().pending(which).stream()
            .map(r -> r.concluded(FencingHistory.lost(r.id().originator(), state.nowMillis())))
            .collect(ImmutableList.toImmutableList());
    FencingHistory after = state.history().merge(FencingHistory.of(lost));
    return FencerStepBuilder.to(unled(state.with(after)))
        .thenForEach(lost, FencingHistoryHandler::notified)
        .then(FencingOriginator::leadersLost)
        .then(FencingHistoryHandler::tidy);
  }

  private static FencingState unled(FencingState state) {
    return state.withLeading(
        ImmutableSortedMap.copyOf(Maps.filterValues(state.leading(), state.history()::isPending)));
  }

  private static FencerStepBuilder tidy(FencingState state) {
    return DeviceCallRunner.forgetEnded(DeviceQueryHandler.forgetEnded(state));
  }
}
