package io.systole.protocol.watchdog;

import java.time.Duration;
import java.util.Optional;

/** The effects of {@link WatchdogMachine}. */
public sealed interface WatchdogEffect {

  record Multicast(WatchdogMessage message) implements WatchdogEffect {}

  /** Store for the rest of this boot that the node is fenced. If that works, acknowledge it. */
  record StoreReset() implements WatchdogEffect {}

  /** Answer the supervisor's request. */
  record AnswerLease(long number, Lease lease) implements WatchdogEffect {}

  /** Start the timer of a wait. It replaces an earlier one. */
  record StartTimer(long number, Duration after) implements WatchdogEffect {}

  /** End the order, with a success unless there is a failure. */
  record EndWait(long number, Optional<String> failure) implements WatchdogEffect {}

  /** The answers to a supervisor. */
  enum Lease {
    /** The engine lives and has quorum. */
    GRANTED,
    /** There is no sign of that now. */
    WITHHELD,
    /** The node is being fenced, and must never feed again. */
    REVOKED
  }
}
