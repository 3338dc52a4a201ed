package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import io.systole.coordination.replica.ReadinessState.Progress;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether a replica is ready for a store round, whether the current round still works, and
 * when the replica may start a new round. A wrong decision only costs time, because {@link
 * StoreReplica} is safe with any rounds. Specified in {@code spec/readiness}.
 *
 * @param silence the time after which the peers leave a silent replica out
 */
public record ReadinessMachine(Duration silence)
    implements Machine<ReadinessState, ReadinessEvent, ReadinessEffect> {

  /**
   * The least time between two store rounds that this replica starts. It limits the rate of rounds
   * while the replicas disagree.
   */
  private static final Duration ROUND_INTERVAL = Duration.ofMillis(50);

  @Override
  public Step<ReadinessState, ReadinessEffect> step(ReadinessState state, ReadinessEvent event) {
    Progress progress = state.progress();
    return switch (event) {
      case ReadinessEvent.CopyReset() ->
          Step.to(
              state
                  .withMember(false)
                  .with(new Progress(Optional.empty(), progress.fetchedAll(), Optional.empty())));
      case ReadinessEvent.ViewChanged(Duration now) ->
          Step.to(state.withTimes(Optional.empty(), now));
      case ReadinessEvent.Woke woke -> woke(state, woke);
      case ReadinessEvent.GapSeen(NodeName sender, var round) ->
          brokenIf(state, round.filter(present -> present.members().contains(sender)).isPresent());
      case ReadinessEvent.HeartbeatArrived beat -> brokenIf(state, lacksHello(beat));
      case ReadinessEvent.HeartbeatSent(boolean ready) -> Step.to(state.withReported(ready));
      case ReadinessEvent.RoundLearned(boolean joined) ->
          joined
              ? Step.to(state.withMember(true))
              : Step.to(state.withMember(false), new ReadinessEffect.LeaveRound());
      case ReadinessEvent.RoundChanged() -> Step.to(state.withBroken(false));
      case ReadinessEvent.RoundCalled(Duration now) ->
          Step.to(state.withTimes(Optional.of(now), state.awakeAt()));
      case ReadinessEvent.SaveBegun(Position position) ->
          Step.to(state.withUnsaved(Optional.of(position)));
      case ReadinessEvent.Saved(Position position) ->
          Step.to(state.withUnsaved(progress.unsaved().filter(last -> !last.equals(position))));
      case ReadinessEvent.Idled(Duration now) -> noteProgress(state, progress.fetchedAll(), now);
      case ReadinessEvent.Supplied(boolean complete, Duration now) ->
          noteProgress(state, complete, now);
      case ReadinessEvent.Reviewed(Duration now, boolean behind) -> reviewed(state, now, behind);
    };
  }

  /**
   * Leaves the store's round after a long pause of this process. A paused leader may have been
   * replaced, and appending more log entries would make its copy diverge. Spec: {@code
   * ReadinessNode!Woke}.
   */
  private Step<ReadinessState, ReadinessEffect> woke(
      ReadinessState state, ReadinessEvent.Woke woke) {
    ReadinessState awake = state.withTimes(state.calledAt(), woke.now());
    if (woke.now().minus(state.awakeAt()).compareTo(silence) < 0 || !woke.hasPeers()) {
      return Step.to(awake);
    }
    ReadinessEffect forgive = new ReadinessEffect.ForgiveSilence(woke.now());
    return woke.round().filter(round -> round.members().size() > 1).isPresent()
        ? Step.to(awake, forgive, new ReadinessEffect.LeaveRound())
        : Step.to(awake, forgive);
  }

  private static Step<ReadinessState, ReadinessEffect> brokenIf(
      ReadinessState state, boolean lost) {
    return Step.to(lost ? state.withBroken(true) : state);
  }

  /**
   * Whether the sender's hello for the current store round was lost. A member sends its hello
   * before its first heartbeat of a round, so a heartbeat without a hello proves the loss. Sequence
   * numbers do not reveal every such loss, because this replica may have learned of the round only
   * afterwards. Spec: {@code ReadinessNode!HeartbeatArrived}.
   */
  private static boolean lacksHello(ReadinessEvent.HeartbeatArrived beat) {
    return beat.round()
        .filter(round -> round.call().mark() == beat.mark())
        .filter(round -> round.members().contains(beat.sender()))
        .filter(round -> !round.hellos().byNode().containsKey(beat.sender()))
        .isPresent();
  }

  /** Records whether the replica has caught up. Spec: {@code ReadinessNode!NoteProgress}. */
  private static Step<ReadinessState, ReadinessEffect> noteProgress(
      ReadinessState state, boolean fetchedAll, Duration now) {
    Progress before = state.progress();
    return Step.to(
        state.with(
            fetchedAll && state.isSaved()
                ? new Progress(before.unsaved(), false, Optional.of(now))
                : new Progress(before.unsaved(), fetchedAll, before.nearAt())));
  }

  /**
   * Sends heartbeats if this replica's readiness has changed. Also triggers the check for a new
   * store round, unless this replica has just started one. Spec: {@code ReadinessNode!Reviewed}.
   */
  private static Step<ReadinessState, ReadinessEffect> reviewed(
      ReadinessState state, Duration now, boolean behind) {
    ImmutableList.Builder<ReadinessEffect> effects = ImmutableList.builder();
    if (state.isReady(now, behind) != state.standing().reportedReady()) {
      effects.add(new ReadinessEffect.SendHeartbeats());
    }
    if (state.calledAt().filter(at -> now.minus(at).compareTo(ROUND_INTERVAL) < 0).isEmpty()) {
      effects.add(new ReadinessEffect.ConsiderRound(now));
    }
    return Step.to(state, effects.build());
  }
}
