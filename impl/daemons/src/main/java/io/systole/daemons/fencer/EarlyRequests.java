package io.systole.daemons.fencer;

import io.systole.daemons.runtime.EventLoop;
import io.systole.ipc.IpcError;
import io.systole.protocol.fencing.FencingState;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds requests for fencing until the controller has sent the levels to a new fencer. Without them
 * it would take any one device for enough, also one of two power supplies. In {@code spec/fencing}
 * a fencer starts with its levels. For the role's event loop alone.
 */
final class EarlyRequests {

  /** A controller sends the levels as soon as it is connected and knows an epoch. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final IpcError NOT_CONFIGURED =
      new IpcError(
          "not-configured",
          "this node's fencer has not received the fence devices and levels",
          "see whether the node's controller runs and has joined, or ask on another node");

  private final EventLoop loop;
  private final Map<Reply, Runnable> held = new LinkedHashMap<>();
  private boolean configured;

  EarlyRequests(EventLoop loop) {
    this.loop = loop;
  }

  /** Serves a request once the levels are known, or fails it. */
  void whenConfigured(Reply request, Runnable serve) {
    if (configured) {
      serve.run();
      return;
    }
    if (held.size() >= FencingState.MAX_ROUNDS) {
      // The machine would not take more at once.
      request.fail(NOT_CONFIGURED);
      return;
    }
    held.put(request, serve);
    var _ =
        loop.after(
            PATIENCE,
            "wait for the levels",
            () -> {
              if (held.remove(request) != null) {
                request.fail(NOT_CONFIGURED);
              }
            });
  }

  /** The levels are known from now on. */
  void configured() {
    configured = true;
    List<Runnable> waiting = List.copyOf(held.values());
    held.clear();
    waiting.forEach(Runnable::run);
  }
}
