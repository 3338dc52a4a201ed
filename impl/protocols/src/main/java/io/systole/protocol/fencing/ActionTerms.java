package io.systole.protocol.fencing;

import java.time.Duration;
import java.util.Optional;

/**
 * How a device does an action.
 *
 * @param timeout of all attempts together ({@code pcmk_off_timeout})
 * @param attempts how often it is tried before it counts as failed ({@code pcmk_off_retries})
 * @param configured whether the device's parameters set the timeout; else that of the operation
 *     counts, if it has one
 */
public record ActionTerms(Duration timeout, int attempts, boolean configured) {

  /** The upper limit on attempts, regardless of the configuration. */
  public static final int MAX_ATTEMPTS = 10;

  /** Terms whose timeout counts for every operation. */
  public ActionTerms(Duration timeout, int attempts) {
    this(timeout, attempts, true);
  }

  public ActionTerms {
    if (attempts < 1 || attempts > MAX_ATTEMPTS) {
      throw new IllegalArgumentException(
          "a device tries an action 1 to " + MAX_ATTEMPTS + " times, not " + attempts);
    }
  }

  /**
   * These terms for one operation.
   *
   * @param operation the timeout of the operation, if it has one
   */
  ActionTerms within(Optional<Duration> operation) {
    return configured ? this : new ActionTerms(operation.orElse(timeout), attempts, false);
  }

  /** Returns the terms that remain after an attempt that took {@code spent}. */
  ActionTerms after(Duration spent) {
    return new ActionTerms(timeout.minus(spent), attempts, configured);
  }
}
