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
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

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
  private final AtomicReference<Optional<ClusterEngine>> engine =
      new AtomicReference<>(Optional.empty());

  /** Only the worker uses this field. */
  private final Map<String, ClusterEngine.Group> groups = new HashMap<>();

  private volatile boolean closed;

  private EngineLink(RoleContext context, ImmutableMap<String, EngineListener> listeners) {
    this.context = context;
    this.listeners = listeners;
    this.worker = context.platform().worker(context.role() + "-engine");
  }

  /**
   * Begins to join groups. If the engine refuses, the role's process ends with its reason.
   *
   * @param listeners the listener of each group, called on the event loop
   */
  public static EngineLink open(
      RoleContext context, ImmutableMap<String, EngineListener> listeners) {
    EngineLink link = new EngineLink(context, listeners);
    link.worker.execute(link::join);
    return link;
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

  private void join() {
    try {
      ClusterEngine opened = context.openEngine();
      try {
        for (Map.Entry<String, EngineListener> entry : listeners.entrySet()) {
          groups.put(entry.getKey(), opened.join(entry.getKey(), new OnLoop(entry.getValue())));
        }
      } finally {
        engine.set(Optional.of(opened));
      }
    } catch (EngineException e) {
      leave();
      if (!closed) {
        context.fatal(e);
      }
    }
    if (closed) {
      leave();
    }
  }

  private void leave() {
    engine.getAndSet(Optional.empty()).ifPresent(ClusterEngine::close);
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
