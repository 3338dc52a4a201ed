package io.systole.protocol.fencing;

import java.time.Duration;
import java.util.Optional;

/**
 * The timeout and the attempts of one action of a fence device.
 *
 * @param timeout the limit for all attempts together ({@code pcmk_off_timeout})
 * @param attempts how often the action is tried before it has failed ({@code pcmk_off_retries})
 * @param configured whether the device's parameters set the timeout; otherwise the timeout of the
 *     fencing request applies, if it has one
 */
public record ActionTerms(Duration timeout, int attempts, boolean configured) {

  /** The upper limit on attempts, regardless of the configuration. */
  public static final int MAX_ATTEMPTS = 10;

  /** Settings with the device's own timeout, which a fencing request cannot override. */
  public ActionTerms(Duration timeout, int attempts) {
    this(timeout, attempts, true);
  }

  public ActionTerms {
    if (attempts < 1 || attempts > MAX_ATTEMPTS) {
      throw new IllegalArgumentException(
          "a device tries an action 1 to " + MAX_ATTEMPTS + " times, not " + attempts);
    }
  }

  ActionTerms within(Optional<Duration> operation) {
    return configured ? this : new ActionTerms(operation.orElse(timeout), attempts, false);
  }

  ActionTerms after(Duration spent) {
    return new ActionTerms(timeout.minus(spent), attempts, configured);
  }
}
