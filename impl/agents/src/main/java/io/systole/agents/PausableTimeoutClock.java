package io.systole.agents;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Measures the time that does not count against an agent's timeout, such as while the agent waits
 * for the cluster to accept a CIB change. Pauses may overlap. Safe to use from any thread.
 */
public final class PausableTimeoutClock {

  /** Pauses extend the timeout of one operation by at most this time in total. */
  public static final Duration LONGEST = Duration.ofDays(1);

  private final LongSupplier nanos;
  private int open;
  private long since;
  private long ended;

  /** Uses {@code nanos}, a monotonic clock in nanoseconds, to measure the pauses. */
  public PausableTimeoutClock(LongSupplier nanos) {
    this.nanos = nanos;
  }

  public synchronized void begin() {
    if (open++ == 0) {
      since = nanos.getAsLong();
    }
  }

  /** Ends one pause that has begun. */
  public synchronized void end() {
    if (--open == 0) {
      ended += nanos.getAsLong() - since;
    }
  }

  public synchronized long totalNanos() {
    return Math.min(ended + (open > 0 ? nanos.getAsLong() - since : 0), LONGEST.toNanos());
  }
}
