package io.systole.daemons.executor;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.watch.Watcher;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One connection to a remote node, by which its agents run. It is made once and never comes back.
 * The simulator has its own. Safe for any thread.
 */
public interface RemoteConnection {

  /**
   * Begins to connect. Operations wait for that.
   *
   * @param news receives the messages of a node that has accepted the join, the first one before
   *     {@link #connected} completes
   * @param lost runs when there is no connection any more, or none could be made
   */
  void connect(RemoteDialer dialer, Consumer<Element> news, Runnable lost);

  /** Operations that are under way fail. Their agents go on. */
  void close();

  boolean isLost();

  /** The result of {@link #connect}. */
  CompletableFuture<AgentResult> connected();

  /** Succeeds if the remote node answers in time. Otherwise the connection ends. */
  CompletableFuture<AgentResult> poke(Duration timeout);

  /** Sends a message to a node that has accepted the join. Messages keep their order. */
  void send(Element message);

  /**
   * Runs an agent on a node that has not joined.
   *
   * @param queued how long the call may wait there behind others
   * @return empty if the node answers, but has no result in time
   */
  CompletableFuture<Optional<AgentResult>> run(AgentCall call, Duration queued);

  /** For a node that has not joined. Its watches end with the connection. */
  Watcher watcher();
}
