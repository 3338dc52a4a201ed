package io.systole.protocol.controller;

import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import java.time.Duration;

/** How long each timer runs, by the cluster's options. */
final class TimerDurations {

  /** The longest pause between the first {@code fencing-max-attempts} attempts to fence a node. */
  private static final Duration EARLY_FENCING_RETRY = Duration.ofMinutes(1);

  /** The longest pause before any other attempt. */
  private static final Duration LONGEST_RETRY = Duration.ofMinutes(5);

  /** How many failures in a row double the wait. */
  private static final int MAX_DOUBLINGS = 10;

  private TimerDurations() {}

  static Duration of(Timer.Kind kind, OptionValues options) {
    return switch (kind) {
      case DEADTIME -> options.duration(ClusterOption.DC_DEADTIME);
      case VOTES -> Duration.ofSeconds(2);
      case OFFER -> Duration.ofSeconds(5);
      case INTEGRATION -> options.duration(ClusterOption.JOIN_INTEGRATION_TIMEOUT);
      case FINALIZATION -> options.duration(ClusterOption.JOIN_FINALIZATION_TIMEOUT);
      case JOIN_RETRY -> Duration.ofSeconds(1);
      case ACTION -> Duration.ofMinutes(1);
      case RETURN_HOLD -> Duration.ofSeconds(5);
      case RETURN_LIMIT -> options.duration(ClusterOption.CONTROLLER_RETURN_TIMEOUT);
      case FENCING_RETRY -> Duration.ofSeconds(2);
      case DEVICE_RETRY -> Duration.ofSeconds(15);
      case HANDOVER -> Duration.ofSeconds(10);
      case PROPOSAL_RETRY -> Duration.ofMillis(500);
      case SCHEDULE_RETRY -> Duration.ofSeconds(2);
      case RECHECK -> options.duration(ClusterOption.CLUSTER_RECHECK_INTERVAL);
      case SHUTDOWN_ESCALATION -> options.duration(ClusterOption.SHUTDOWN_ESCALATION);
    };
  }

  /**
   * How long to wait after a fencing that failed.
   *
   * @param failures in a row, from 1
   */
  static Duration afterFencing(int failures, OptionValues options) {
    boolean many = failures >= options.number(ClusterOption.FENCING_MAX_ATTEMPTS);
    return doubled(
        of(Timer.Kind.FENCING_RETRY, options),
        failures,
        many ? LONGEST_RETRY : EARLY_FENCING_RETRY);
  }

  /**
   * How long to wait after the start of a fence device has failed.
   *
   * @param failures in a row, from 1
   */
  static Duration afterDeviceStart(int failures, OptionValues options) {
    return doubled(of(Timer.Kind.DEVICE_RETRY, options), failures, LONGEST_RETRY);
  }

  private static Duration doubled(Duration first, int failures, Duration longest) {
    Duration wait = first.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS));
    return wait.compareTo(longest) > 0 ? longest : wait;
  }
}
