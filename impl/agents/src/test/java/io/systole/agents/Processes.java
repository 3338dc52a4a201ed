package io.systole.agents;

import io.systole.posix.ProcessStatus;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;

/** Observes the end of processes that are no children of the test, and may never be reaped. */
final class Processes {

  private static final long BETWEEN_LOOKS_NANOS = 1_000_000;

  private Processes() {}

  /** The timeout of the test ends this wait. */
  static void awaitEnd(long pid) throws InterruptedException {
    while (!hasEnded(pid)) {
      LockSupport.parkNanos(BETWEEN_LOOKS_NANOS);
      if (Thread.interrupted()) {
        throw new InterruptedException("process " + pid + " still runs");
      }
    }
  }

  /** Whether all threads of the process have ended, so that its files are closed. */
  static boolean hasEnded(long pid) {
    try {
      return ProcessStatus.of(pid)
          .map(status -> status.dead() && status.threads() <= 1)
          .orElse(true);
    } catch (IOException reapedMeanwhile) {
      return true;
    }
  }
}
