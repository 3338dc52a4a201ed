package io.systole.agents;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The pauses of an agent's timeout: the time for which the agent waits for the cluster does not
 * count against the timeout. Pauses may overlap. Safe to use from any thread.
 */
public final class AgentTimeoutPauses {

  /** The most that all pauses of one operation add to its timeout. */
  public static final Duration LONGEST = Duration.ofDays(1);

  private final LongSupplier nanos;
  private int open;
  private long since;
  private long ended;

  /** Measures with a monotonic clock in nanoseconds. */
  public AgentTimeoutPauses(LongSupplier nanos) {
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
