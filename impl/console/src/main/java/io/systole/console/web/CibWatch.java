package io.systole.console.web;

import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.posix.ProcessHalt;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The console's only subscription to the CIB. It signals changes, but not their content. */
final class CibWatch implements AutoCloseable {

  private static final Logger LOG = Logger.getLogger(CibWatch.class.getName());

  /** The least time between two notices of a CIB change. Changes in between share one notice. */
  private static final Duration GAP = Duration.ofMillis(300);

  private static final Duration RETRY = Duration.ofMillis(400);

  private static final int INTERNAL_ERROR = 70;

  private final Semaphore changes = new Semaphore(0);
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile CountDownLatch next = new CountDownLatch(1);

  /**
   * A latch that opens at the next change of the CIB. Get the latch before reading the CIB: the CIB
   * that was read is then current for as long as the latch stays closed.
   */
  CountDownLatch next() {
    return next;
  }

  void start(Path run) {
    Thread.ofPlatform()
        .daemon()
        .name("watch")
        .uncaughtExceptionHandler((_, cause) -> failed(cause))
        .start(() -> {
          do {
            follow(run);
            publish();
          } while (!Uninterruptibles.awaitUninterruptibly(closed, RETRY));
        });
  }

  /**
   * Halts the process if the watching thread fails: pages would otherwise show an old state for
   * ever. Systemd restarts the console.
   */
  private void failed(Throwable cause) {
    if (!isClosed()) {
      ProcessHalt.after(() -> LOG.log(Level.SEVERE, "the console stops", cause), INTERNAL_ERROR);
    }
  }

  synchronized void publish() {
    CountDownLatch reached = next;
    next = new CountDownLatch(1);
    reached.countDown();
  }

  boolean isClosed() {
    return closed.getCount() == 0;
  }

  @Override
  public void close() {
    closed.countDown();
    changes.release();
    publish();
  }

  private void follow(Path run) {
    AtomicBoolean lost = new AtomicBoolean();
    try (ClusterClient client = new ClusterClient(run, DisplayedCluster.COMMAND)) {
      client.watchChanges(
          changes::release,
          () -> {
            lost.set(true);
            changes.release();
          });
      do {
        changes.acquireUninterruptibly();
        int _ = changes.drainPermits();
        publish();
      } while (!lost.get() && !Uninterruptibles.awaitUninterruptibly(closed, GAP));
    } catch (AdminException e) {
      // Users see the reason when their own queries fail.
      LOG.log(Level.FINE, "the CIB cannot be watched", e);
    }
  }
}
