package io.systole.daemons.fencer;

import io.systole.cib.EpochCodec;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FenceRequestEffect;
import io.systole.protocol.fencing.FenceRequestEvent;
import io.systole.protocol.fencing.FenceRequestMachine;
import io.systole.protocol.fencing.FenceRequestState;
import io.systole.protocol.fencing.FencingState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;

/** The shell of {@link FenceRequestMachine}. Only the role's event loop may use it. */
final class FenceRequestShell {

  private static final FenceRequestMachine MACHINE = new FenceRequestMachine();

  private final RoleContext context;
  private final PeerFencerRelay peers;
  private final Rounds rounds;
  private final KeyedTimers<Long> timers;
  private final Map<Long, ReplyDestination> clients = new HashMap<>();
  private FenceRequestState state = FenceRequestState.INITIAL;

  /** The shell's access to the local fencer, which runs the fencing rounds. */
  interface Rounds {
    FencingState state();

    void open(ReplyDestination client, FenceRequest request);

    void fenceSelf(ReplyDestination client, FenceRequest request);
  }

  FenceRequestShell(RoleContext context, PeerFencerRelay peers, Rounds rounds) {
    this.context = context;
    this.peers = peers;
    this.rounds = rounds;
    this.timers = new KeyedTimers<>(context.loop());
  }

  void requested(FenceRequest request, Duration delay, ReplyDestination client) {
    clients.put(request.handle(), client);
    step(new FenceRequestEvent.Requested(request, delay, situation()));
  }

  void levelsReceived() {
    step(new FenceRequestEvent.LevelsReceived());
  }

  private void step(FenceRequestEvent event) {
    Step<FenceRequestState, FenceRequestEffect> step = MACHINE.step(state, event);
    state = step.state();
    step.effects().forEach(this::perform);
  }

  private void perform(FenceRequestEffect effect) {
    switch (effect) {
      case FenceRequestEffect.StartTimer(long handle, Duration after) ->
          timers.start(handle, after, () -> waitEnded(handle));
      case FenceRequestEffect.CancelTimer(long handle) -> timers.cancel(handle);
      case FenceRequestEffect.Resume(long handle) -> waitEnded(handle);
      case FenceRequestEffect.Relay(FenceRequest request, NodeName peer) ->
          peers.ask(question(request, peer), new Relayed(request.handle()));
      case FenceRequestEffect.OpenRound(FenceRequest request) ->
          rounds.open(take(request.handle()), request);
      case FenceRequestEffect.FenceSelf(FenceRequest request) ->
          rounds.fenceSelf(take(request.handle()), request);
      case FenceRequestEffect.PassAnswer(long handle, Element answer) -> take(handle).reply(answer);
      case FenceRequestEffect.RefuseUnconfigured(long handle) ->
          take(handle).fail(FencerMessages.NOT_CONFIGURED);
      case FenceRequestEffect.RefuseRepetition(long handle) ->
          take(handle).fail(FencerMessages.OTHER_FENCING);
      case FenceRequestEffect.Report(boolean alarming, String text) ->
          context.log().log(alarming ? Level.WARNING : Level.INFO, text);
    }
  }

  private void waitEnded(long handle) {
    step(new FenceRequestEvent.WaitEnded(handle, situation()));
  }

  private FenceRequestEvent.Situation situation() {
    return new FenceRequestEvent.Situation(rounds.state(), peers.anyOther());
  }

  private ReplyDestination take(long handle) {
    return Objects.requireNonNull(clients.remove(handle));
  }

  private Element question(FenceRequest request, NodeName peer) {
    // Leave a DC's client name unchanged: controllers recognize the DC's fencings by that name.
    String client = request.client() + (request.epoch().isPresent() ? "" : " on " + context.node());
    Element.Builder question =
        Element.builder("fence")
            .attribute("node", peer.value())
            .attribute("client", client)
            .attribute("target", request.aim().target().value())
            .attribute("action", request.aim().action().word())
            .attribute("timeout-millis", request.timeout().toMillis());
    request.epoch().ifPresent(epoch -> EpochCodec.write(epoch, "epoch", "coordinator", question));
    return question.build();
  }

  private final class Relayed implements ReplyDestination {

    private final long handle;

    Relayed(long handle) {
      this.handle = handle;
    }

    @Override
    public void reply(Element answer) {
      step(new FenceRequestEvent.PeerAnswered(handle, answer));
    }

    @Override
    public void fail(IpcError error) {
      step(new FenceRequestEvent.PeerFailed(handle, error.reason()));
    }
  }
}
