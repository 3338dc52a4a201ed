package io.systole.daemons.executor;

import com.google.common.collect.Maps;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentRun;
import io.systole.agents.PausableTimeoutClock;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Answers {@code <pause-timeout>}: pauses an operation's timeout while a command that the agent has
 * called waits for the cluster. The pause lasts until the command's connection ends. When the
 * operation ends, that connection is cut, so that the command writes nothing later.
 *
 * <p>Safe to use from any thread.
 */
final class OperationTimeoutPauses {

  static final String REQUEST = "pause-timeout";

  private static final IpcError NOT_RUNNING =
      new IpcError("no-such-operation", "no operation of this resource runs", "none is needed");

  /** The running operations, by resource. A resource has one operation at a time. */
  private final Map<String, Operation> running = new HashMap<>();

  private final Map<ConnectedClient, Operation> paused = new LinkedHashMap<>();

  private record Operation(AgentCall call, PausableTimeoutClock pauses, Runnable pausing) {}

  /**
   * Registers a running agent, so that the commands it calls can pause its timeout.
   *
   * @param pausing runs at the start of each pause
   */
  synchronized AgentRun watch(AgentCall call, AgentRun run, Runnable pausing) {
    run.pauses()
        .map(pauses -> new Operation(call, pauses, pausing))
        .ifPresent(operation -> {
          running.put(call.resource(), operation);
          var _ =
              run.result()
                  .thenRun(() -> ended(operation).forEach(peer -> peer.cutOff(NOT_RUNNING)));
        });
    return run;
  }

  synchronized void requested(IpcRequest request) {
    Operation operation = running.get(request.body().attribute("rsc", ""));
    if (operation == null || !request.peer().isOpen()) {
      request.fail(NOT_RUNNING);
      return;
    }
    if (paused.putIfAbsent(request.peer(), operation) == null) {
      operation.pauses().begin();
      operation.pausing().run();
    }
    request.reply(Element.of("timeout-paused", "operation", operation.call().action()));
  }

  synchronized void closed(ConnectedClient peer) {
    Optional.ofNullable(paused.remove(peer)).ifPresent(operation -> operation.pauses().end());
  }

  /** Forgets an ended operation. Returns the clients that are still pausing its timeout. */
  private synchronized List<ConnectedClient> ended(Operation operation) {
    running.remove(operation.call().resource(), operation);
    return List.copyOf(Maps.filterValues(paused, operation::equals).keySet());
  }
}
