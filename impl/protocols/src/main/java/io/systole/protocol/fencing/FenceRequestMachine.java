package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.protocol.fencing.FenceRequestEvent.Situation;
import io.systole.protocol.fencing.FenceRequestState.Stage;
import io.systole.protocol.fencing.FenceRequestState.Waiting;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.function.Function;

/**
 * Decides when a requested fencing begins, and which fencer runs it. The stages of a request are:
 *
 * <ol>
 *   <li>The request is held until the controller has sent the fencing levels. Without the levels,
 *       any single device would seem sufficient, even one that cuts only one of two power supplies.
 *       An administrator's confirmation that the target is off needs no device, and is not held.
 *   <li>An early fencing is refused if another fencing of the lost node is pending, or has recently
 *       succeeded.
 *   <li>The request waits for the delay that its client has asked for.
 *   <li>A request to fence this node itself is relayed to a peer. Otherwise this node would lose
 *       power in the middle of the fencing. No fencer would then report the result or turn a second
 *       power supply on again, and the cluster would fence the node once more. If the peer refuses
 *       the request or is lost, this node runs the fencing after all.
 * </ol>
 *
 * <p>Specified in {@code spec/requests}.
 */
public final class FenceRequestMachine
    implements Machine<FenceRequestState, FenceRequestEvent, FenceRequestEffect> {

  /**
   * How long a request waits for the fencing levels. The controller sends them once it is connected
   * and has an epoch.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  @Override
  public Step<FenceRequestState, FenceRequestEffect> step(
      FenceRequestState state, FenceRequestEvent event) {
    return switch (event) {
      case FenceRequestEvent.Requested requested -> requested(state, requested);
      case FenceRequestEvent.LevelsReceived() ->
          Step.to(
              new FenceRequestState(true, state.waiting()),
              Iterables.transform(state.held(), FenceRequestEffect.Resume::new));
      case FenceRequestEvent.WaitEnded(long handle, Situation situation) ->
          state
              .request(handle)
              .map(waiting -> waitEnded(state, waiting, situation))
              .orElseGet(() -> Step.refuse(state, FenceRequestRefusal.NOT_WAITING));
      case FenceRequestEvent.PeerAnswered(long handle, Element answer) ->
          ifRelayed(
              state,
              handle,
              one -> end(state, one, new FenceRequestEffect.PassAnswer(handle, answer)));
      case FenceRequestEvent.PeerFailed(long handle, String reason) ->
          ifRelayed(state, handle, one -> takeBack(state, one, reason));
    };
  }

  /** Holds a request until the fencing levels are known. Spec: {@code RequestsNode!Requested}. */
  private static Step<FenceRequestState, FenceRequestEffect> requested(
      FenceRequestState state, FenceRequestEvent.Requested event) {
    FenceRequest request = event.request();
    Waiting held = new Waiting(request, event.delay(), Stage.HELD);
    if (state.configured() || request.isConfirmed()) {
      return admit(state, held, event.situation());
    }
    // Hold at most MAX_ROUNDS requests. They all begin when the fencing levels arrive, and no more
    // fencings can run at once.
    return state.held().size() >= FencingState.MAX_ROUNDS
        ? Step.to(state, new FenceRequestEffect.RefuseUnconfigured(request.handle()))
        : Step.to(state.with(held), new FenceRequestEffect.StartTimer(request.handle(), PATIENCE));
  }

  /** Takes a waiting request to its next stage. Spec: {@code RequestsNode!WaitEnded}. */
  private static Step<FenceRequestState, FenceRequestEffect> waitEnded(
      FenceRequestState state, Waiting waiting, Situation situation) {
    FenceRequest request = waiting.request();
    return switch (waiting.stage()) {
      case HELD ->
          state.configured()
              ? admit(state, waiting, situation)
              : end(state, request, new FenceRequestEffect.RefuseUnconfigured(request.handle()));
      case DELAYED -> route(state, waiting, situation);
      // The peer has not answered, perhaps because a view change lost a message. If the fencing is
      // pending, keep waiting, since the peer's timeout will end it. Otherwise run it here.
      case RELAYED ->
          situation.fencer().history().pending(one -> one.aim().equals(request.aim())).isEmpty()
              ? takeBack(state, request, "the peer has not answered")
              : Step.to(
                  state, new FenceRequestEffect.StartTimer(request.handle(), request.timeout()));
    };
  }

  /** Refuses a redundant early fencing, or begins the delay. Spec: {@code RequestsNode!Admit}. */
  private static Step<FenceRequestState, FenceRequestEffect> admit(
      FenceRequestState state, Waiting waiting, Situation situation) {
    FenceRequest request = waiting.request();
    if (request.isEarly() && isExplained(request, situation.fencer().history())) {
      return end(state, request, new FenceRequestEffect.RefuseRepetition(request.handle()));
    }
    if (waiting.delay().isZero()) {
      return route(state, waiting, situation);
    }
    return Step.to(
        state.with(new Waiting(request, waiting.delay(), Stage.DELAYED)),
        new FenceRequestEffect.Report(false, request.aim() + " waits for " + waiting.delay()),
        new FenceRequestEffect.StartTimer(request.handle(), waiting.delay()));
  }

  private static boolean isExplained(FenceRequest request, FencingHistory history) {
    return request
        .epoch()
        .filter(epoch -> history.explainsLoss(request.aim().target(), epoch))
        .isPresent();
  }

  /** Decides whether this node or a peer runs the fencing. Spec: {@code RequestsNode!Route}. */
  private static Step<FenceRequestState, FenceRequestEffect> route(
      FenceRequestState state, Waiting waiting, Situation situation) {
    FenceRequest request = waiting.request();
    if (SelfFencing.isWanted(situation.fencer(), request)) {
      return end(state, request, new FenceRequestEffect.FenceSelf(request));
    }
    if (!SelfFencing.stopsThisNode(situation.fencer(), request) || situation.peer().isEmpty()) {
      return end(state, request, new FenceRequestEffect.OpenRound(request));
    }
    NodeName peer = situation.peer().get();
    // Start the timer before relaying, which may fail at once and cancel the timer.
    return Step.to(
        state.with(new Waiting(request, waiting.delay(), Stage.RELAYED)),
        new FenceRequestEffect.Report(false, request.aim() + " is passed on to " + peer),
        new FenceRequestEffect.StartTimer(request.handle(), request.timeout()),
        new FenceRequestEffect.Relay(request, peer));
  }

  /** Applies {@code step} if a peer has the request. Spec: {@code RequestsNode!RelayedOutcome}. */
  private static Step<FenceRequestState, FenceRequestEffect> ifRelayed(
      FenceRequestState state,
      long handle,
      Function<FenceRequest, Step<FenceRequestState, FenceRequestEffect>> step) {
    return state
        .request(handle)
        .filter(waiting -> waiting.stage() == Stage.RELAYED)
        .map(waiting -> step.apply(waiting.request()))
        .orElseGet(() -> Step.refuse(state, FenceRequestRefusal.NOT_RELAYED));
  }

  private static Step<FenceRequestState, FenceRequestEffect> takeBack(
      FenceRequestState state, FenceRequest request, String reason) {
    String text = request.aim() + " is coordinated by this node after all: " + reason;
    return end(
        state,
        request,
        new FenceRequestEffect.Report(true, text),
        new FenceRequestEffect.OpenRound(request));
  }

  private static Step<FenceRequestState, FenceRequestEffect> end(
      FenceRequestState state, FenceRequest request, FenceRequestEffect... last) {
    ImmutableList.Builder<FenceRequestEffect> effects = ImmutableList.builder();
    if (state.request(request.handle()).isPresent()) {
      effects.add(new FenceRequestEffect.CancelTimer(request.handle()));
    }
    return Step.to(state.without(request.handle()), effects.add(last).build());
  }
}
