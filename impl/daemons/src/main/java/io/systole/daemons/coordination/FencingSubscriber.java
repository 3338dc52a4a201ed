package io.systole.daemons.coordination;

import io.systole.coordination.StoreServer;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleLink;
import io.systole.ipc.IpcException;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.time.Duration;

/** Passes confirmed fencings from this node's fencer to the store. For the event loop. */
final class FencingSubscriber implements RoleLink.Listener, RoleLink.ReplyHandler {
  private final RoleContext context;
  private final StoreServer server;
  private final RoleLink fencer;

  FencingSubscriber(RoleContext context, StoreServer server) {
    this.context = context;
    this.server = server;
    this.fencer = RoleLink.open(context, "fencer", this);
  }

  void close() {
    fencer.close();
  }

  @Override
  public void connected() {
    fencer.request(Element.of("subscribe"), this);
    fencer.request(Element.of("fence-history"), this);
  }

  @Override
  public void event(Element fenced) {
    if (fenced.attribute("status", "").equals("ok")
        && !fenced.attribute("action", "").equals("on")) {
      // The times are those of the node that asked, in whole seconds. A clock that is behind ours
      // makes the fencing look older, which is safe.
      long end = Math.max(System.currentTimeMillis() / 1000, seconds(fenced, "finished"));
      server.fenced(
          new NodeName(fenced.attribute("target", "")),
          Duration.ofSeconds(end - seconds(fenced, "started") + 1));
    }
  }

  /** A missed fencing counts only if this node's own clock has timed it. */
  @Override
  public void replied(Element answer) {
    answer.children("fenced").stream()
        .filter(fenced -> fenced.attribute("client-node", "").equals(context.node().value()))
        .forEach(this::event);
  }

  @Override
  public void failed(IpcException reason) {
    disconnected(reason);
  }

  @Override
  public void disconnected(IpcException reason) {
    context.log().fine("no news of fencings for now: " + reason.error());
  }

  private static long seconds(Element fenced, String name) {
    return Long.parseLong(fenced.attribute(name, "0"));
  }
}
