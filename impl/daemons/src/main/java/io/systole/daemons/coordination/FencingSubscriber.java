package io.systole.daemons.coordination;

import io.systole.coordination.StoreServer;
import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcException;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.time.Duration;

/** Passes confirmed fencings from the local fencer to the store. Use it on the event loop. */
final class FencingSubscriber implements ConnectionToRole.Listener, ConnectionToRole.ReplyHandler {
  private final RoleContext context;
  private final StoreServer server;
  private final ConnectionToRole fencer;

  FencingSubscriber(RoleContext context, StoreServer server) {
    this.context = context;
    this.server = server;
    this.fencer = ConnectionToRole.open(context, "fencer", this);
  }

  void close() {
    fencer.close();
  }

  @Override
  public void connected() {
    fencer.request(Element.of("subscribe"), this);
  }

  /**
   * After a successful fencing, asks the fencer how long ago the fencing began. The store needs
   * that age to ignore a fencing from before the node's latest join. The event's own timestamps
   * come from another clock, and cannot be used.
   */
  @Override
  public void event(Element fenced) {
    if (fenced.attribute("status", "").equals("ok")) {
      askForAges();
    }
  }

  private void askForAges() {
    fencer.request(Element.of("valid-fencings"), new Answer(context.platform().elapsed()));
  }

  private final class Answer implements ConnectionToRole.ReplyHandler {
    private final Duration asked;

    Answer(Duration asked) {
      this.asked = asked;
    }

    @Override
    public void replied(Element answer) {
      // The reply gives the time since each fencing began. Add the round trip to get an upper
      // bound.
      Duration delay = context.platform().elapsed().minus(asked);
      for (Element age : answer.children("fencing-age")) {
        if (!age.attribute("action", "").equals("on")) {
          server.fenced(
              new NodeName(age.attribute("target", "")),
              delay.plusMillis(Long.parseLong(age.attribute("began-millis", ""))));
        }
      }
    }

    @Override
    public void failed(IpcException reason) {
      disconnected(reason);
    }
  }

  @Override
  public void replied(Element subscribed) {
    askForAges();
  }

  @Override
  public void failed(IpcException reason) {
    disconnected(reason);
  }

  @Override
  public void disconnected(IpcException reason) {
    context.log().fine("no news of fencings for now: " + reason.error());
  }
}
