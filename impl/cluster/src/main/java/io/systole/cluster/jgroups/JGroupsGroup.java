package io.systole.cluster.jgroups;

import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineListener;
import io.systole.xml.Element;
import java.util.function.Consumer;

/** A process's handle to a group that it has joined. Each node has at most one per group. */
final class JGroupsGroup implements ClusterEngine.Group {

  private final JGroupsEngine engine;
  private final String name;
  private final EngineListener listener;
  private volatile boolean open = true;

  JGroupsGroup(JGroupsEngine engine, String name, EngineListener listener) {
    this.engine = engine;
    this.name = name;
    this.listener = listener;
  }

  String name() {
    return name;
  }

  @Override
  public void multicast(Element message) {
    if (open) {
      engine.send(name, message);
    }
  }

  @Override
  public void close() {
    mute();
    engine.leave(this);
  }

  void notifyListener(Consumer<EngineListener> news) {
    if (open) {
      news.accept(listener);
    }
  }

  void end(String reason) {
    if (open) {
      open = false;
      listener.disconnected(reason);
    }
  }

  /** Stops all further calls to the listener. */
  void mute() {
    open = false;
  }
}
