package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.OcfResult;
import java.util.Optional;

/**
 * The result of an operation, with the codes that the CIB uses.
 *
 * @param rcCode the agent's exit code
 * @param opStatus the execution status; 0 if the agent ran to its end
 * @param exitReason an explanation for the administrator, or empty
 * @param restartParameters the parameters that a reload cannot change; empty if the agent is not
 *     known to support a reload
 */
public record Outcome(
    int rcCode,
    int opStatus,
    String exitReason,
    Optional<ImmutableSortedSet<String>> restartParameters) {

  /** {@link #opStatus} of an agent that ended by itself. */
  public static final int DONE = OperationRecord.DONE;

  /** {@link #opStatus} of an operation that was cancelled before it began. */
  public static final int CANCELLED = OperationRecord.CANCELLED;

  /** {@link #opStatus} of an operation that could not be carried out. */
  public static final int ERROR = OperationRecord.ERROR;

  /** {@link #opStatus} of an operation whose agent is not installed. */
  static final int NO_AGENT = OperationRecord.NOT_INSTALLED;

  /** {@link #opStatus} of an operation whose remote node was not reached. */
  static final int NOT_CONNECTED = OperationRecord.NOT_CONNECTED;

  /** {@link #opStatus} of an operation that has not ended yet. */
  public static final int PENDING = OperationRecord.PENDING;

  /** The most characters of an exit reason. A longer reason is cut. */
  public static final int MAX_REASON = 1000;

  static final Outcome UNDER_WAY = new Outcome(OcfResult.PENDING, PENDING, "");

  /** The DC that ordered the operation was replaced before the operation began. */
  static final Outcome SUPERSEDED =
      new Outcome(OcfResult.ERROR, CANCELLED, "the coordinator that ordered this was replaced");

  /** A recurring operation was ended before its first result. */
  static final Outcome CEASED =
      new Outcome(
          OcfResult.ERROR, CANCELLED, "a later order has ended this before its first result");

  /** The order did not reach the executor of its remote node, or was dropped there. */
  static final Outcome NEVER_BEGUN =
      new Outcome(OcfResult.ERROR, CANCELLED, "the remote node has not begun this");

  /**
   * A remote node has canceled a queued order. The order had to wait for an agent that was started
   * before the node reconnected. The DC did not expect that delay, and may have a new plan by now.
   */
  public static final Outcome OUTDATED =
      new Outcome(OcfResult.ERROR, CANCELLED, "it has waited for a call of an earlier connection");

  /** The connection to the remote node was lost before the result came. */
  static final Outcome CUT_OFF =
      new Outcome(OcfResult.ERROR, NOT_CONNECTED, "the connection to the remote node was lost");

  /** The executor was killed during the operation, so the effect is unknown. */
  public static final Outcome INTERRUPTED =
      new Outcome(OcfResult.ERROR, ERROR, "the executor was restarted while this ran");

  public Outcome {
    exitReason =
        exitReason.length() > MAX_REASON ? exitReason.substring(0, MAX_REASON) : exitReason;
  }

  public Outcome(int rcCode, int opStatus, String exitReason) {
    this(rcCode, opStatus, exitReason, Optional.empty());
  }

  Outcome after(String evidence) {
    String both = exitReason.isEmpty() ? evidence : evidence + "; " + exitReason;
    return new Outcome(rcCode, opStatus, both, restartParameters);
  }

  boolean isFailure(TransitionKey expectation) {
    return opStatus != CANCELLED
        && opStatus != PENDING
        && (opStatus != DONE || !expectation.expects(rcCode));
  }

  /** Whether the order has failed. A probe that finds the resource active is no failure. */
  public boolean isFailureOf(OperationOrder order) {
    return isFailure(order.key()) && !(order.operation().isProbe() && findsActive());
  }

  boolean findsActive() {
    return opStatus == DONE
        && (rcCode == OcfResult.OK
            || rcCode == OcfResult.PROMOTED
            || rcCode == OcfResult.DEGRADED
            || rcCode == OcfResult.DEGRADED_PROMOTED);
  }

  boolean isSameResult(Outcome other) {
    return rcCode == other.rcCode && opStatus == other.opStatus;
  }
}
