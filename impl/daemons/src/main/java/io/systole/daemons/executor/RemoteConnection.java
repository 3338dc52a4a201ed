package io.systole.daemons.executor;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.watch.Watcher;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * One connection to a remote node, by which its agents run. It is made once and never comes back.
 * The simulator has its own. Safe for any thread.
 */
public interface RemoteConnection {

  /**
   * Begins to connect. Operations wait for that.
   *
   * @param lost runs when there is no connection any more, or none could be made
   */
  void connect(RemoteDialer dialer, Runnable lost);

  /** Operations that are under way fail. Their agents go on. */
  void close();

  boolean isLost();

  /** The result of {@link #connect}. */
  CompletableFuture<AgentResult> connected();

  /** Succeeds if the remote node answers in time. Otherwise the connection ends. */
  CompletableFuture<AgentResult> poke(Duration timeout);

  /** The protocol cannot kill an agent, so a cancelled one runs to its end. */
  AgentRun start(AgentCall call);

  /** Its watches end with the connection. Pacemaker's daemon watches nothing. */
  Watcher watcher();
}
