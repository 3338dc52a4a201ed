package io.systole.daemons.supervisor;

import java.util.Optional;

/**
 * The timeouts and limits of a supervisor. Times are in milliseconds.
 *
 * @param pingTimeout the time without an answer after which a role counts as stuck
 * @param startTimeout the time in which a started role must answer
 * @param stopTimeout the time after which a role that was asked to stop is killed
 * @param leaveTimeout the time after which a leaving node stops without the DC's permission
 * @param restartsPerMinute the most restarts in a minute; with more, all roles are ended
 * @param watchdogTimeout the time after which the watchdog resets the node; 0 if there is none
 * @param stayAway how long the supervisor waits between giving up and exiting. The peers can then
 *     fence the node before systemd restarts the supervisor
 */
public record SupervisorLimits(
    long pingInterval,
    long pingTimeout,
    long startTimeout,
    long stopTimeout,
    long leaveTimeout,
    int restartsPerMinute,
    long watchdogTimeout,
    long stayAway) {

  /** How long a stuck process may take to write its stacks. */
  static final long DUMP = 2_000;

  /** How long a killed process may take to end. A wait for a disk can delay its end. */
  static final long KILL = 30_000;

  /** Restarts are counted over this period. A role that runs this long has its failures reset. */
  static final long MINUTE = 60_000;

  /** The pause before restarting a role that failed twice in a row. Each failure doubles it. */
  static final long FIRST_REST = 100;

  static final long LONGEST_REST = 5_000;

  private static final long LONGEST_TICK = 1_000;

  /**
   * The longest interval between checks. Each check also signals to the service manager that the
   * supervisor is alive.
   */
  static final long LONGEST_CALM = 10_000;

  /**
   * The limit on a role's failures in a row. {@code restartsPerMinute} alone is not enough: the
   * pauses between restarts can keep a failing role below that rate forever.
   */
  static final int FAILURES_IN_A_ROW = 20;

  /** How long a supervisor that has given up keeps the roles down, so that peers fence the node. */
  static final long STAY_AWAY = 120_000;

  /**
   * The least time from giving up on a role until the node rejoins the cluster. The peers need this
   * time to fence the node and to recover its resources.
   */
  static final long RETURN_AFTER = 240_000;

  /** The time between checks of the roles while one is starting, stopping or being pinged. */
  long tick() {
    return Math.min(pingInterval, LONGEST_TICK);
  }

  /** The time from a role's answer until its next ping is due. */
  long peace() {
    return watchdogTimeout == 0 ? pingInterval - tick() : 0;
  }

  Optional<String> excess(int restartsInMinute, SupervisedRole failed) {
    if (restartsInMinute > restartsPerMinute) {
      return Optional.of(
          restartsInMinute
              + " restarts within a minute, allowed are "
              + restartsPerMinute
              + " (restarts-per-minute)");
    }
    return failed.failures() > Math.max(FAILURES_IN_A_ROW, restartsPerMinute)
        ? Optional.of(failed.name() + " has failed " + failed.failures() + " times in a row")
        : Optional.empty();
  }

  static long rest(int failures) {
    if (failures <= 1) {
      return 0;
    }
    return Math.min(LONGEST_REST, FIRST_REST << Math.min(failures - 2, 10));
  }
}
