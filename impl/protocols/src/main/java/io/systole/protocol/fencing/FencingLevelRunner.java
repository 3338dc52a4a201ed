package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.fencing.FencingEffect.Multicast;
import io.systole.protocol.fencing.FencingEffect.StartTimer;
import io.systole.protocol.fencing.FencingMessage.Execute;
import io.systole.protocol.fencing.FencingMessage.Executed;
import io.systole.protocol.fencing.FencingOriginator.Verdict;
import io.systole.protocol.fencing.FencingTimer.ExecuteTimer;
import io.systole.protocol.fencing.RoundPhase.Executing;
import java.time.Duration;
import java.util.Optional;

/**
 * Runs the devices of a fencing on behalf of its originator. It asks peers to use one device at a
 * time, until all devices of a level have succeeded.
 */
final class FencingLevelRunner {

  /** The extra time for the executing peer's answer, beyond the time for its agents. */
  static final Duration GRACE = Duration.ofSeconds(5);

  private FencingLevelRunner() {}

  static FencerStepBuilder begin(
      FencingState state, Round round, ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers) {
    ImmutableList<FencingLevel> levels = state.configuration().levels(round.aim().target());
    Progress start = Progress.start(round.aim(), levels, offers);
    return next(state, round, round.own().map(start::after).orElse(start));
  }

  /** Begins a fencing with this node's device {@code offer}, without waiting for the peers. */
  static FencerStepBuilder tryOwn(FencingState state, Round round, Offer offer) {
    Attempt attempt = new Attempt(state.self(), offer.device(), offer.mapped(round.aim().action()));
    return next(
        state,
        round.with(new OwnAttempt(attempt, "")),
        Progress.start(
            round.aim(),
            ImmutableList.of(FencingLevel.ANY_DEVICE),
            ImmutableSortedMap.of(state.self(), ImmutableList.of(offer))));
  }

  /** Uses the next device, or ends the fencing. Spec: {@code Fencing!SendExecute}. */
  private static FencerStepBuilder next(FencingState state, Round round, Progress progress) {
    Optional<Epoch> stale = authority(round, progress).filter(state::isStale);
    if (stale.isPresent()) {
      String reason = "the coordinator that asked, " + stale.get() + ", has been replaced";
      return FencingOriginator.conclude(state, round, FencingOriginator.failed(state, reason));
    }
    ImmutableSortedSet<NodeName> members =
        state.surroundings().view().map(View::members).orElse(ImmutableSortedSet.of());
    return DeviceChoice.choose(progress, round.aim().target(), members)
        .map(best -> order(state, round, progress.called(), best))
        .orElseGet(() -> nothingLeft(state, round, progress));
  }

  /**
   * Returns the requesting DC's epoch, so that the fencing can stop if that DC is replaced. Returns
   * empty once a reboot has cut the target's power: stopping then would leave the target off. Spec:
   * {@code FencingNode!Authority}.
   */
  private static Optional<Epoch> authority(Round round, Progress progress) {
    boolean begun = round.aim().action() == FencingAction.REBOOT && progress.covered().isPresent();
    return begun ? Optional.empty() : round.request().epoch();
  }

  private static FencerStepBuilder order(
      FencingState state, Round round, Progress progress, DeviceChoice.Candidate best) {
    Executing executing =
        new Executing(progress, new CallId(round.id(), progress.calls()), best.attempt());
    Round ordered = round.in(executing);
    return FencingOriginator.leavePhase(state, round)
        .change(s -> s.with(ordered))
        .and(new StartTimer(new ExecuteTimer(executing.call()), best.budget().plus(GRACE)))
        .then(s ->
            ordered.isInOwnAttempt()
                ? DeviceCallRunner.accept(s, execute(ordered, executing))
                : FencerStepBuilder.to(s, new Multicast(execute(ordered, executing))));
  }

  private static FencerStepBuilder nothingLeft(FencingState state, Round round, Progress progress) {
    if (!progress.step().required()) {
      return stepDone(state, round, progress.stepDone());
    }
    return progress
        .nextLevel(round.aim())
        .map(next -> next(state, round, next))
        .orElseGet(() ->
            FencingOriginator.conclude(state, round, failedAltogether(state, round, progress)));
  }

  private static Verdict failedAltogether(FencingState state, Round round, Progress progress) {
    String nobody =
        Conclusion.NO_DEVICE
            + new Aim(round.aim().target(), progress.step().action())
            + "; configure one, or clean up one that has failed";
    return FencingOriginator.failed(
        state, progress.trouble().isEmpty() ? nobody : progress.trouble());
  }

  /** Continues a fencing with a device call's result. Spec: {@code Fencing!DeliverExecuted}. */
  static Step<FencingState, FencingEffect> executed(
      FencingState state, NodeName sender, Executed executed) {
    if (!executed.call().operation().originator().equals(state.self())) {
      return Step.refuse(state, FencingRefusal.NOT_FOR_US);
    }
    return answered(state, sender, executed)
        .map(FencerStepBuilder::step)
        .orElseGet(() -> Step.refuse(state, FencingRefusal.UNKNOWN_OPERATION));
  }

  static Optional<FencerStepBuilder> answered(
      FencingState state, NodeName sender, Executed executed) {
    Optional<Round> known = state.round(executed.call().operation());
    if (known.isEmpty()
        || !(known.get().phase() instanceof Executing executing)
        || !executing.call().equals(executed.call())
        || !executing.attempt().peer().equals(sender)) {
      return Optional.empty();
    }
    return Optional.of(
        switch (executed.outcome()) {
          case SUCCEEDED -> succeeded(state, known.get(), executing, executed.covered());
          case FAILED, TIMED_OUT -> failed(state, known.get(), executing, executed.reason());
        });
  }

  /** Fails a device call that got no answer in time. Spec: {@code Fencing!ExecuteTimeout}. */
  static Step<FencingState, FencingEffect> timedOut(FencingState state, CallId call) {
    Optional<Round> known = state.round(call.operation());
    if (known.isEmpty()
        || !(known.get().phase() instanceof Executing executing)
        || !executing.call().equals(call)) {
      return Step.refuse(state, FencingRefusal.STALE_TIMER);
    }
    return failed(state, known.get(), executing, "the peer did not answer in time").step();
  }

  private static FencerStepBuilder succeeded(
      FencingState state,
      Round round,
      Executing executing,
      ImmutableSortedSet<OperationId> serves) {
    return stepDone(state, round, executing.progress().stepDone().serving(serves));
  }

  private static FencerStepBuilder stepDone(FencingState state, Round round, Progress progress) {
    return progress.steps().isEmpty()
        ? FencingOriginator.conclude(state, round, success(state, round, progress))
        : next(state, round, progress);
  }

  /** Ends a fencing on timeout. A reboot that has turned its target off counts as a success. */
  static Verdict timeOver(FencingState state, Round round, String reason) {
    return round.phase() instanceof Executing executing && !executing.progress().step().required()
        ? success(state, round, executing.progress().failed(executing.attempt(), reason))
        : FencingOriginator.failed(state, reason);
  }

  private static Verdict success(FencingState state, Round round, Progress progress) {
    Optional<NodeName> executor =
        round.phase() instanceof Executing executing
            ? Optional.of(executing.attempt().peer())
            : Optional.empty();
    return new Verdict(
        new Conclusion(FencingStatus.SUCCEEDED, executor, progress.trouble(), state.nowMillis()),
        progress.covered().orElse(ImmutableSortedSet.of()));
  }

  private static FencerStepBuilder failed(
      FencingState state, Round round, Executing executing, String reason) {
    return round.isInOwnAttempt()
        ? FencingOriginator.askPeers(state, round.with(new OwnAttempt(executing.attempt(), reason)))
        : next(state, round, executing.progress().failed(executing.attempt(), reason));
  }

  /** After a view change, sends {@code Execute} again, or fails the attempt if the peer left. */
  static FencerStepBuilder resume(FencingState state, Executing executing) {
    Round round = state.rounds().get(executing.call().operation());
    if (round == null || !round.phase().equals(executing)) {
      return FencerStepBuilder.to(state);
    }
    return state.isMember(executing.attempt().peer())
        ? FencerStepBuilder.to(state, new Multicast(execute(round, executing)))
        : failed(state, round, executing, "the peer was lost");
  }

  /** Sends {@code Execute} again to a peer that may have restarted. Duplicates do no harm. */
  static FencerStepBuilder repeatTo(FencingState state, NodeName peer) {
    return FencerStepBuilder.to(state)
        .thenForEach(
            state.rounds().values(),
            (s, round) ->
                round.phase() instanceof Executing executing
                        && executing.attempt().peer().equals(peer)
                    ? resume(s, executing)
                    : FencerStepBuilder.to(s));
  }

  private static Execute execute(Round round, Executing executing) {
    Attempt attempt = executing.attempt();
    return new Execute(
        executing.call(),
        attempt.peer(),
        attempt.device(),
        new Aim(round.aim().target(), attempt.action()),
        authority(round, executing.progress()));
  }
}
