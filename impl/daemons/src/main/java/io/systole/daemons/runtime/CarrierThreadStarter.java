package io.systole.daemons.runtime;

import io.systole.posix.Threads;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;

/**
 * Creates the carrier threads at the start of the process, and keeps them alive. Carriers are the
 * platform threads that run virtual threads. By itself, the JDK would create each carrier at its
 * first use, and end it after 30 idle seconds.
 */
public final class CarrierThreadStarter {
  private static final String PARALLELISM = "jdk.virtualThreadScheduler.parallelism";

  /** Few carrier threads suffice, since virtual threads here only move messages. */
  private static final int MAX_CARRIERS = 4;

  private static final int KEEP_ALIVE_SECONDS = 20;
  private static final long MEETING_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private CarrierThreadStarter() {}

  /** Starts the carrier threads in the background. Call it before any virtual thread exists. */
  public static void prepare() {
    int carriers =
        Integer.getInteger(
            PARALLELISM, Math.min(MAX_CARRIERS, Runtime.getRuntime().availableProcessors()));
    System.setProperty(PARALLELISM, Integer.toString(carriers));
    HousekeepingThread.in(Duration.ZERO, () -> occupy(carriers));
    keepAlive();
  }

  /**
   * Makes the JDK start all carrier threads, by keeping one virtual thread busy on each carrier.
   * The virtual threads then park with a timeout, so that the JDK also starts its timer thread.
   */
  private static void occupy(int carriers) {
    AtomicInteger absent = new AtomicInteger(carriers);
    long begun = System.nanoTime();
    for (int i = 0; i < carriers; i++) {
      Thread.startVirtualThread(() -> {
        absent.decrementAndGet();
        while (absent.get() > 0 && System.nanoTime() - begun < MEETING_NANOS) {
          Thread.onSpinWait();
        }
        LockSupport.parkNanos(MEETING_NANOS);
      });
    }
  }

  private static void keepAlive() {
    HousekeepingThread.next(
        Duration.ofSeconds(KEEP_ALIVE_SECONDS),
        () -> {
          keepAlive();
          try {
            Threads.start(Thread.ofVirtual().unstarted(() -> {}));
          } catch (Threads.NoThreadException e) {
            Logger.getLogger("io.systole.threads").warning(e.getMessage());
          }
        });
  }
}
