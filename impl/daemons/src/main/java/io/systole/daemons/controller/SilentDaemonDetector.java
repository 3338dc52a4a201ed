package io.systole.daemons.controller;

import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.xml.Element;
import java.time.Duration;

/**
 * Treats a daemon as lost if it keeps its connection but answers nothing. The controller then
 * leaves its groups, so that its peers notice. Normally the supervisor replaces the daemon first.
 *
 * <p>Time is counted in timer ticks, so that a paused controller does not blame the daemon.
 */
final class SilentDaemonDetector implements AutoCloseable {
  /** The ticks to wait for the answer to a ping. A tick is half of {@code ping-timeout}. */
  private static final int PATIENCE = 3;

  private final DaemonLink link;
  private final EventLoop.Timer timer;

  /** Counts the timer ticks since the daemon's last answer. A ping is sent at the first tick. */
  private int looks;

  SilentDaemonDetector(RoleContext context, DaemonLink link) {
    this.link = link;
    Duration period = context.configuration().supervision().pingTimeout().dividedBy(2);
    this.timer = context.loop().every(period, "silence of " + link.role(), this::look);
  }

  /** Stops waiting for the last ping. Call it after a reconnect, which loses the answer. */
  void reset() {
    looks = 0;
  }

  @Override
  public void close() {
    timer.cancel();
  }

  private void look() {
    if (!link.isConnected()) {
      return;
    }
    if (looks++ == 0) {
      link.ask(Element.of("ping"), _ -> reset(), _ -> reset());
    } else if (looks > PATIENCE) {
      link.warn(link.role() + " does not answer and was not restarted; it counts as lost");
      link.reopen();
    }
  }
}
