package io.systole.daemons.executor;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One connection to a remote node, over which the node's agents run. A lost connection is never
 * reopened. The simulator has its own implementation. Safe for any thread.
 */
public interface RemoteConnection {

  /**
   * Begins to connect. Operations wait until the connection is made.
   *
   * @param news receives the messages of the remote node's own executor, if that is used; the first
   *     one arrives before {@link #connected} completes
   * @param lost runs when there is no connection any more, or none could be made
   */
  void connect(RemoteDialer dialer, Consumer<Element> news, Runnable lost);

  /** Closes the connection. Running operations fail, although their agents keep running. */
  void close();

  boolean isLost();

  CompletableFuture<AgentResult> connected();

  /** Pings the remote node. If no answer comes in time, the ping fails and the connection ends. */
  CompletableFuture<AgentResult> poke(Duration timeout);

  /** Sends a message to the remote node's own executor. Messages keep their order. */
  void send(Element message);

  /**
   * Runs one agent call on the remote node, for an executor that runs on the host.
   *
   * @param queued how long the call may wait on the node behind other calls
   * @return empty if the node is reachable, but reports no result in time
   */
  CompletableFuture<Optional<AgentResult>> run(AgentCall call, Duration queued);

  /** The watcher to use if the remote daemon has no executor. Watches end with the connection. */
  ResourceWatcher watcher();
}
