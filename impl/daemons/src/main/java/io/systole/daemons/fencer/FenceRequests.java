package io.systole.daemons.fencer;

import io.systole.cib.EpochCodec;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.fencing.RequestEffect;
import io.systole.protocol.fencing.RequestEvent;
import io.systole.protocol.fencing.RequestMachine;
import io.systole.protocol.fencing.RequestState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;

/** The shell of {@link RequestMachine}. Only the role's event loop may use it. */
final class FenceRequests {

  private static final RequestMachine MACHINE = new RequestMachine();

  private final RoleContext context;
  private final FencerPeers peers;
  private final Rounds rounds;
  private final KeyedTimers<Long> timers;
  private final Map<Long, Reply> clients = new HashMap<>();
  private RequestState state = RequestState.INITIAL;

  /** The part of the fencer that serves a request on this node, and answers its client. */
  interface Rounds {
    FencingState state();

    void open(Reply client, FenceRequest request);

    void fenceSelf(Reply client, FenceRequest request);
  }

  FenceRequests(RoleContext context, FencerPeers peers, Rounds rounds) {
    this.context = context;
    this.peers = peers;
    this.rounds = rounds;
    this.timers = new KeyedTimers<>(context.loop());
  }

  void requested(FenceRequest request, Duration delay, Reply client) {
    clients.put(request.handle(), client);
    step(new RequestEvent.Requested(request, delay, situation()));
  }

  void levelsReceived() {
    step(new RequestEvent.LevelsReceived());
  }

  private void step(RequestEvent event) {
    Step<RequestState, RequestEffect> step = MACHINE.step(state, event);
    state = step.state();
    step.effects().forEach(this::perform);
  }

  private void perform(RequestEffect effect) {
    switch (effect) {
      case RequestEffect.StartTimer(long handle, Duration after) ->
          timers.start(handle, after, () -> waitEnded(handle));
      case RequestEffect.CancelTimer(long handle) -> timers.cancel(handle);
      case RequestEffect.Resume(long handle) -> waitEnded(handle);
      case RequestEffect.Relay(FenceRequest request, NodeName peer) ->
          peers.ask(question(request, peer), new Relayed(request.handle()));
      case RequestEffect.OpenRound(FenceRequest request) ->
          rounds.open(take(request.handle()), request);
      case RequestEffect.FenceSelf(FenceRequest request) ->
          rounds.fenceSelf(take(request.handle()), request);
      case RequestEffect.PassAnswer(long handle, Element answer) -> take(handle).reply(answer);
      case RequestEffect.RefuseUnconfigured(long handle) ->
          take(handle).fail(FencerMessages.NOT_CONFIGURED);
      case RequestEffect.RefuseRepetition(long handle) ->
          take(handle).fail(FencerMessages.OTHER_FENCING);
      case RequestEffect.Report(boolean alarming, String text) ->
          context.log().log(alarming ? Level.WARNING : Level.INFO, text);
    }
  }

  private void waitEnded(long handle) {
    step(new RequestEvent.WaitEnded(handle, situation()));
  }

  private RequestEvent.Situation situation() {
    return new RequestEvent.Situation(rounds.state(), peers.anyOther());
  }

  private Reply take(long handle) {
    return Objects.requireNonNull(clients.remove(handle));
  }

  private Element question(FenceRequest request, NodeName peer) {
    // Keep the client name of a DC's request: controllers identify the DC's fencings by it.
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

  private final class Relayed implements Reply {

    private final long handle;

    Relayed(long handle) {
      this.handle = handle;
    }

    @Override
    public void reply(Element answer) {
      step(new RequestEvent.PeerAnswered(handle, answer));
    }

    @Override
    public void fail(IpcError error) {
      step(new RequestEvent.PeerFailed(handle, error.reason()));
    }
  }
}
