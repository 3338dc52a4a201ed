package io.systole.simulation.calls;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The rules for the calls of agents. docs/develop/simulation.md lists their exceptions. */
public enum Rule {
  /** A resource starts only after the one that it is ordered after. */
  START_ORDER,
  /** A resource stops only after those that are ordered after it. */
  STOP_ORDER,
  /** A node holds no more than its capacity. */
  CAPACITY,
  /** An operation is not repeated. */
  OPERATION_ONCE,
  /** A call that fails has the further tries of its {@code max-fail-restart}, and no more. */
  TRIES,
  /** With {@code hold-failed-primary}, a failed primary starts on its node only after a release. */
  PRIMARY_HELD,
  /** No other instance is held. */
  HOLD_HAS_REASON,
  /** Surviving instances are notified before and after an operation. */
  NOTIFICATION_SENT,
  /** Surviving instances are notified of the stop that a fencing implies. */
  FENCING_NOTIFIED,
  /** At rest each resource runs with its configured parameters. */
  PARAMETER_APPLIED,
  /** A notification is not repeated without a reason. */
  NOTIFICATION_ONCE,
  /** Nothing begins in maintenance mode, or without its ticket, quorum or configuration. */
  REASON_HOLDS,
  /** Monitors keep their interval. */
  MONITOR_INTERVAL,
  /** The monitor of a watched resource runs at once when that breaks. */
  CRASH_NOTICED,
  /** No unrelated event turns a live migration into a restart. */
  MIGRATION_STAYS_LIVE,
  /** A deleted resource ends up stopped. */
  DELETED_STOPS,
  /** The refresh of a healthy cluster causes only probes. */
  REFRESH_ONLY_PROBES,
  /** No node is fenced while nothing has failed. */
  FENCING_HAS_REASON,
  /** Promise 9: an operation delays only the actions that depend on it. */
  NO_WAIT_FOR_OPERATION,
  /** Promise 9: so does a fencing. */
  NO_WAIT_FOR_FENCING,
  /** A necessary action does not wait while nothing runs. */
  NO_IDLE_WAIT;

  /** All violations in a run, earliest first. */
  public static List<Finding> check(Chronicle run) {
    return Stream.of(
            new ConstraintCheck(run).findings(),
            new RepetitionCheck(run).findings(),
            new NotificationCheck(run).findings(),
            new ParameterCheck(run).findings(),
            new ReasonCheck(run).findings(),
            new RefreshCheck(run).findings(),
            new MigrationCheck(run).findings(),
            run.tries().findings(run),
            new HoldCheck(run).findings(),
            new HintCheck(run).findings(),
            new DelayCheck(run).findings())
        .flatMap(found -> found)
        .sorted(Comparator.comparingLong(Finding::at))
        .toList();
  }

  Finding broken(long at, String text) {
    return new Finding(name(), at, text);
  }

  Finding broken(Call call, String text) {
    return broken(call.begin(), call + " " + text);
  }
}
