package io.systole.protocol.controller;

import com.google.common.collect.Comparators;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.protocol.proposals.ResultBatching;
import java.time.Duration;

/** How long each timer runs, by the cluster's options. */
final class TimerDurations {

  /** The longest retry pause until a fencing has failed {@code fencing-max-attempts} times. */
  private static final Duration EARLY_FENCING_RETRY = Duration.ofMinutes(1);

  /** The longest retry pause for a fence device's start, and for a fencing that keeps failing. */
  private static final Duration LONGEST_RETRY = Duration.ofMinutes(5);

  /** How long a daemon may be disconnected or silent. A restart takes less time. */
  private static final Duration DAEMON_LIMIT = Duration.ofSeconds(10);

  /** How long the replicas may take to synchronize. Allows for two writes to a slow disk. */
  private static final Duration SYNCHRONISATION_LIMIT = Duration.ofSeconds(90);

  /**
   * The shortest time that others wait for a silent controller. With default settings, the
   * supervisor restarts a hung controller within this time.
   */
  private static final Duration LEAST_ANSWER_LIMIT = Duration.ofSeconds(45);

  static final Duration LEAST_DEADLINE = Duration.ofSeconds(10);

  /** Operations faster than this are never written to the CIB as pending, which saves a write. */
  static final Duration BEFORE_PENDING_ENTRY = Duration.ofMillis(200);

  private static final Duration LAST_CALL = Duration.ofSeconds(5);
  private static final Duration DISK_GRACE = Duration.ofSeconds(20);

  private static final int MAX_DOUBLINGS = 10;

  private TimerDurations() {}

  static Duration of(Timer.Kind kind, OptionValues options) {
    return switch (kind) {
      case DEADTIME -> options.duration(ClusterOption.DC_DEADTIME);
      case VOTES -> Duration.ofSeconds(2);
      case OFFER -> Duration.ofSeconds(5);
      case INTEGRATION -> ofJoin(ClusterOption.JOIN_INTEGRATION_TIMEOUT, options);
      case FINALIZATION -> ofJoin(ClusterOption.JOIN_FINALIZATION_TIMEOUT, options);
      case JOIN_RETRY -> Duration.ofSeconds(1);
      case FENCING -> TransitionGraph.FENCING_PATIENCE;
      case OPERATION -> LEAST_DEADLINE;
      case PENDING_ENTRY -> BEFORE_PENDING_ENTRY;
      case TRANSITION_DELAY -> options.duration(ClusterOption.TRANSITION_DELAY);
      case RETURN_HOLD -> Duration.ofSeconds(5);
      case RETURN_LIMIT -> options.duration(ClusterOption.CONTROLLER_RETURN_TIMEOUT);
      case FENCING_RETRY -> Duration.ofSeconds(2);
      case DEVICE_RETRY -> Duration.ofSeconds(15);
      case HANDOVER -> Duration.ofSeconds(10);
      case PROPOSAL_RETRY -> Duration.ofMillis(500);
      case SCHEDULE_RETRY -> Duration.ofSeconds(2);
      case RECHECK -> options.duration(ClusterOption.CLUSTER_RECHECK_INTERVAL);
      case SHUTDOWN_ESCALATION -> options.duration(ClusterOption.SHUTDOWN_ESCALATION);
      case DAEMON_LIMIT -> DAEMON_LIMIT;
      case SYNCHRONISATION -> SYNCHRONISATION_LIMIT;
      case SILENCE -> forAnswer(options);
      case LAST_CALL -> LAST_CALL;
      case DISK_GRACE -> DISK_GRACE;
      case GATHERING -> ResultBatching.LONGEST;
    };
  }

  static Duration forDaemon(Duration startTimeout) {
    return Comparators.max(DAEMON_LIMIT, startTimeout.dividedBy(6));
  }

  /**
   * How long the DC waits for an operation's result. The wait has a minimum, because an overdue
   * operation is costly: it makes the DC begin a new round.
   */
  static Duration forOperation(Duration timeout, Duration clusterDelay) {
    return Comparators.max(timeout.plus(clusterDelay), LEAST_DEADLINE);
  }

  private static Duration forAnswer(OptionValues options) {
    return Comparators.max(
        options.duration(ClusterOption.CONTROLLER_RETURN_TIMEOUT), LEAST_ANSWER_LIMIT);
  }

  private static Duration ofJoin(ClusterOption limit, OptionValues options) {
    return Comparators.min(options.duration(limit), forAnswer(options));
  }

  /** How long to wait before trying a fencing again. Call only after a failed fencing. */
  static Duration afterFencing(int failures, OptionValues options) {
    boolean many = failures >= options.number(ClusterOption.FENCING_MAX_ATTEMPTS);
    return doubled(
        of(Timer.Kind.FENCING_RETRY, options),
        failures,
        many ? LONGEST_RETRY : EARLY_FENCING_RETRY);
  }

  /** How long to wait before starting a fence device again. Call only after a failed start. */
  static Duration afterDeviceStart(int failures, OptionValues options) {
    return doubled(of(Timer.Kind.DEVICE_RETRY, options), failures, LONGEST_RETRY);
  }

  private static Duration doubled(Duration first, int failures, Duration longest) {
    Duration wait = first.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS));
    return Comparators.min(wait, longest);
  }
}
