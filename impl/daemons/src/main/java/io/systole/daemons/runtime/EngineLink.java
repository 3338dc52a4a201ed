package io.systole.daemons.runtime;

import com.google.common.collect.ImmutableMap;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A role's membership of groups. It joins and sends on its own thread, because an engine may block.
 * The events of the groups are delivered on the role's event loop.
 */
public final class EngineLink implements AutoCloseable {

  /** The most messages that may wait for the engine. Beyond this, the process ends. */
  public static final int MAX_WAITING = 65_536;

  private final RoleContext context;
  private final ImmutableMap<String, EngineListener> listeners;
  private final Platform.Worker worker;
  private final AtomicInteger waiting = new AtomicInteger();

  /** Closes the engine. Before the join, it ends the former link. The lock guards it. */
  private Runnable leaving;

  /** Only the worker uses this field. */
  private final Map<String, ClusterEngine.Group> groups = new HashMap<>();

  private volatile boolean closed;

  private EngineLink(
      RoleContext context, ImmutableMap<String, EngineListener> listeners, Runnable leaving) {
    this.context = context;
    this.listeners = listeners;
    this.worker = context.platform().worker(context.role() + "-engine");
    this.leaving = leaving;
  }

  /**
   * Begins to join groups. If the engine refuses, the role's process ends with its reason.
   *
   * @param listeners the listener of each group, called on the event loop
   */
  public static EngineLink open(
      RoleContext context, ImmutableMap<String, EngineListener> listeners) {
    return new EngineLink(context, listeners, () -> {}).begin();
  }

  /**
   * Opens the successor of this closed link. The successor joins only after this link has left,
   * because an engine refuses a process that is still in the group.
   */
  public EngineLink reopen(ImmutableMap<String, EngineListener> next) {
    return new EngineLink(context, next, this::leave).begin();
  }

  /** Sends to a group, in the order of the calls. Never blocks. Call it only on the loop. */
  public void multicast(String group, Element message) {
    if (!listeners.containsKey(group)) {
      throw new IllegalArgumentException(context.role() + " is not in the group " + group);
    }
    if (closed) {
      return;
    }
    if (waiting.incrementAndGet() <= MAX_WAITING) {
      worker.execute(() -> send(group, message));
    } else {
      context.fatal(
          new EngineException(
              "the engine has not taken "
                  + MAX_WAITING
                  + " messages; see whether it is stuck, and its log"));
    }
  }

  /** Leaves the groups. No further events are delivered. */
  @Override
  public void close() {
    closed = true;
    worker.close();
    // Leave on another thread, since the worker may be blocked in sending a message.
    context.platform().aside("leave", this::leave);
  }

  private EngineLink begin() {
    worker.execute(this::join);
    return this;
  }

  private synchronized void join() {
    leave();
    if (closed) {
      return;
    }
    try {
      ClusterEngine engine = context.openEngine();
      leaving = engine::close;
      for (Map.Entry<String, EngineListener> entry : listeners.entrySet()) {
        groups.put(entry.getKey(), engine.join(entry.getKey(), new OnLoop(entry.getValue())));
      }
    } catch (EngineException e) {
      leave();
      if (!closed) {
        context.fatal(e);
      }
    }
  }

  private synchronized void leave() {
    leaving.run();
    leaving = () -> {};
  }

  private void send(String group, Element message) {
    waiting.decrementAndGet();
    ClusterEngine.Group joined = groups.get(group);
    if (!closed && joined != null) {
      joined.multicast(message);
    }
  }

  private final class OnLoop implements EngineListener {

    private final EngineListener listener;

    OnLoop(EngineListener listener) {
      this.listener = listener;
    }

    @Override
    public void viewChanged(View view) {
      post("view", () -> listener.viewChanged(view));
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      post(message.name(), () -> listener.delivered(sender, message));
    }

    @Override
    public void disconnected(String reason) {
      post("end of the engine", () -> listener.disconnected(reason));
    }

    private void post(String what, Runnable handler) {
      context
          .loop()
          .post(
              what,
              () -> {
                if (!closed) {
                  handler.run();
                }
              });
    }
  }
}
