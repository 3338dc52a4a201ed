package io.systole.daemons.fencer;

import io.systole.cib.EpochCodec;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FencingState;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Passes a request to fence this node to a peer, which becomes the originator of the operation.
 * This node would lose its power in the middle of its own round. Nobody would then conclude the
 * round or turn a second supply on again, and the cluster would fence the node once more.
 */
final class OwnFencingRelay {

  private final RoleContext context;
  private final FencerPeers peers;
  private final Supplier<FencingState> state;

  OwnFencingRelay(RoleContext context, FencerPeers peers, Supplier<FencingState> state) {
    this.context = context;
    this.peers = peers;
    this.state = state;
  }

  /**
   * Serves a request by a peer if its target is this node.
   *
   * @param here opens the round on this node. It is also used if the peer refuses, as an older
   *     version does, or is lost
   */
  void serve(FenceRequest wish, Reply client, Runnable here) {
    boolean own =
        wish.aim().target().equals(context.node())
            && !wish.aim().action().byTargetItself()
            && !wish.isConfirmed();
    Optional<NodeName> peer = peers.anyOther();
    if (!own || peer.isEmpty()) {
      here.run();
      return;
    }
    context.log().info(wish.aim() + " is passed on to " + peer.get());
    Relayed relayed = new Relayed(wish, client, here);
    peers.ask(request(wish, peer.get()), relayed);
    relayed.watch();
  }

  private Element request(FenceRequest wish, NodeName peer) {
    // The cluster's own requests are recognised by the client's name.
    String client = wish.client() + (wish.epoch().isPresent() ? "" : " on " + context.node());
    Element.Builder request =
        Element.builder("fence")
            .attribute("node", peer.value())
            .attribute("client", client)
            .attribute("target", wish.aim().target().value())
            .attribute("action", wish.aim().action().word())
            .attribute("timeout-millis", wish.timeout().toMillis());
    wish.epoch().ifPresent(epoch -> EpochCodec.write(epoch, "epoch", "coordinator", request));
    return request.build();
  }

  /** A request that waits for the peer. Only its first end counts. */
  private final class Relayed implements Reply {

    private final FenceRequest wish;
    private final Reply client;
    private final Runnable here;
    private boolean ended;

    Relayed(FenceRequest wish, Reply client, Runnable here) {
      this.wish = wish;
      this.client = client;
      this.here = here;
    }

    @Override
    public void reply(Element answer) {
      if (!ended) {
        ended = true;
        client.reply(answer);
      }
    }

    @Override
    public void fail(IpcError error) {
      takeBack(error.reason());
    }

    /**
     * A change of the view can lose the request or the answer. The peer's round has its own end.
     */
    void watch() {
      var _ =
          context
              .loop()
              .after(
                  wish.timeout(),
                  "relayed fencing",
                  () -> {
                    if (state.get().history().pending(r -> r.aim().equals(wish.aim())).isEmpty()) {
                      takeBack("the peer has not answered");
                    } else if (!ended) {
                      watch();
                    }
                  });
    }

    private void takeBack(String reason) {
      if (!ended) {
        ended = true;
        context.log().warning(wish.aim() + " is coordinated by this node after all: " + reason);
        here.run();
      }
    }
  }
}
