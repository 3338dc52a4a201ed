package io.systole.daemons.supervisor;

import io.systole.node.config.NodeConfiguration.Supervision;
import java.util.Optional;

/**
 * How patient a supervisor is, in milliseconds.
 *
 * @param pingInterval from one ping to the next
 * @param pingTimeout after which a role that did not answer is stuck
 * @param startTimeout until a role that was started must answer
 * @param stopTimeout until a role that was asked to stop is killed
 * @param leaveTimeout until a node that leaves stops without its cluster's consent
 * @param restartsPerMinute more of them, and the node gives up
 * @param watchdogTimeout after which the watchdog resets the node; 0 if there is none
 * @param stayAway for how long a supervisor that has given up on a failing role puts off its end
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

  /** How long a killed process may take to end. One that waits for a disk ends only after that. */
  static final long KILL = 30_000;

  /** A role that ran for as long has not failed again, but anew; and the span of restarts. */
  static final long MINUTE = 60_000;

  /** The rest before the second start in a row; it doubles from then on. */
  static final long FIRST_REST = 100;

  static final long LONGEST_REST = 5_000;

  private static final long LONGEST_TICK = 1_000;

  /**
   * The longest interval between checks. Each check also signals to the service manager that the
   * supervisor is alive.
   */
  static final long LONGEST_CALM = 10_000;

  /** The rests keep a role that cannot start below the restarts per minute for ever. */
  static final int FAILURES_IN_A_ROW = 20;

  /** Long enough for the peers to fence the node. */
  static final long STAY_AWAY = 120_000;

  /** From giving up until the peers have fenced the node, and have had the time to recover. */
  static final long RETURN_AFTER = 240_000;

  /**
   * The limits of a node.
   *
   * @param restarted whether a service manager starts another supervisor when this one fails
   */
  public static SupervisorLimits of(Supervision configured, boolean restarted) {
    // The end of the supervisor leaves a watchdog to reset the node.
    boolean wouldReturn = restarted && configured.watchdog().isEmpty();
    return new SupervisorLimits(
        configured.pingInterval().toMillis(),
        configured.pingTimeout().toMillis(),
        configured.startTimeout().toMillis(),
        configured.stopTimeout().toMillis(),
        configured.shutdownEscalation().toMillis(),
        configured.restartsPerMinute(),
        configured.watchdog().map(watchdog -> watchdog.timeout().toMillis()).orElse(0L),
        wouldReturn ? STAY_AWAY : 0);
  }

  /**
   * From one look at the roles to the next, unless all is calm. Rests and limits end at such a
   * look.
   */
  long tick() {
    return Math.min(pingInterval, LONGEST_TICK);
  }

  /** For how long after its answer a role is not asked again. */
  long peace() {
    return watchdogTimeout == 0 ? pingInterval - tick() : 0;
  }

  /** Why the node gives up after this failure, if it does. */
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

  /** How long a role rests after so many failures in a row. */
  static long rest(int failures) {
    if (failures <= 1) {
      return 0;
    }
    return Math.min(LONGEST_REST, FIRST_REST << Math.min(failures - 2, 10));
  }
}
