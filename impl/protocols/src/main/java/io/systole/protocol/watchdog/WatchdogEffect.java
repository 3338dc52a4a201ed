package io.systole.protocol.watchdog;

import java.time.Duration;
import java.util.Optional;

/** The effects of {@link WatchdogMachine}. */
public sealed interface WatchdogEffect {

  record Multicast(WatchdogMessage message) implements WatchdogEffect {}

  /** Record on disk that this node is being fenced, then confirm that to the other fencers. */
  record StoreReset() implements WatchdogEffect {}

  /** Answer the supervisor's request for a lease. */
  record AnswerLease(long number, Lease lease) implements WatchdogEffect {}

  /** Start or restart the timer that waits for the target's watchdog to reset the target. */
  record StartTimer(long number, Duration after) implements WatchdogEffect {}

  /** End the wait for a target's watchdog. An empty {@code failure} means success. */
  record EndWait(long number, Optional<String> failure) implements WatchdogEffect {}

  /** The answers to a supervisor that asks whether it may feed the watchdog. */
  enum Lease {
    /** The supervisor may feed the watchdog: the engine is alive and has quorum. */
    GRANTED,
    /** The supervisor must not feed the watchdog, as the engine is not known to have quorum. */
    WITHHELD,
    /** The node is being fenced, and must never feed its watchdog again. */
    REVOKED
  }
}
