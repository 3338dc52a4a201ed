package io.systole.protocol.executor;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.OcfResult;
import java.util.Optional;

/**
 * How an operation ended, in the numbers of the CIB.
 *
 * @param rcCode the agent's exit code
 * @param opStatus the execution status; 0 if the agent ran to its end
 * @param exitReason in words, for the administrator, or empty
 * @param restartParameters those that no reload can change; empty if no reload is known
 */
public record Outcome(
    int rcCode,
    int opStatus,
    String exitReason,
    Optional<ImmutableSortedSet<String>> restartParameters) {

  /** {@link #opStatus} of an agent that ended by itself. */
  public static final int DONE = OperationRecord.DONE;

  /** {@link #opStatus} of what was given up before it began. */
  public static final int CANCELLED = OperationRecord.CANCELLED;

  /** {@link #opStatus} of what could not be carried out. */
  public static final int ERROR = OperationRecord.ERROR;

  /** {@link #opStatus} of what has no agent. */
  static final int NO_AGENT = OperationRecord.NOT_INSTALLED;

  /** {@link #opStatus} of an operation whose remote node was not reached. */
  static final int NOT_CONNECTED = OperationRecord.NOT_CONNECTED;

  /** {@link #opStatus} of what is still under way. */
  public static final int PENDING = OperationRecord.PENDING;

  /** Longer reasons are cut. */
  public static final int MAX_REASON = 1000;

  /** Still under way. */
  static final Outcome UNDER_WAY = new Outcome(OcfResult.PENDING, PENDING, "");

  /** The coordinator that had ordered it was replaced before it began. */
  static final Outcome SUPERSEDED =
      new Outcome(OcfResult.ERROR, CANCELLED, "the coordinator that ordered this was replaced");

  /** A recurring operation was ended before its first result. */
  static final Outcome CEASED =
      new Outcome(
          OcfResult.ERROR, CANCELLED, "a later order has ended this before its first result");

  /** The order did not reach the executor of its remote node, or was dropped there. */
  static final Outcome NEVER_BEGUN =
      new Outcome(OcfResult.ERROR, CANCELLED, "the remote node has not begun this");

  /** The order was given back, because the DC may not want it any more. */
  public static final Outcome OUTDATED =
      new Outcome(OcfResult.ERROR, CANCELLED, "it has waited for a call of an earlier connection");

  /** The connection to the remote node was lost before the result came. */
  static final Outcome CUT_OFF =
      new Outcome(OcfResult.ERROR, NOT_CONNECTED, "the connection to the remote node was lost");

  /** The executor was killed while it ran, so what it achieved is not known. */
  public static final Outcome INTERRUPTED =
      new Outcome(OcfResult.ERROR, ERROR, "the executor was restarted while this ran");

  public Outcome {
    exitReason =
        exitReason.length() > MAX_REASON ? exitReason.substring(0, MAX_REASON) : exitReason;
  }

  public Outcome(int rcCode, int opStatus, String exitReason) {
    this(rcCode, opStatus, exitReason, Optional.empty());
  }

  /** The same, with an earlier observation before the agent's own reason. */
  Outcome after(String evidence) {
    String both = exitReason.isEmpty() ? evidence : evidence + "; " + exitReason;
    return new Outcome(rcCode, opStatus, both, restartParameters);
  }

  /** Whether it is not what was expected. */
  boolean isFailure(TransitionKey expectation) {
    return opStatus != CANCELLED
        && opStatus != PENDING
        && (opStatus != DONE || !expectation.expects(rcCode));
  }

  /** Whether an order has failed for people: a probe that finds its resource running has not. */
  public boolean isFailureOf(OperationOrder order) {
    return isFailure(order.key()) && !(order.operation().isProbe() && findsActive());
  }

  /** Whether a monitor with this result has found the resource running and not failed. */
  boolean findsActive() {
    return opStatus == DONE
        && (rcCode == OcfResult.OK
            || rcCode == OcfResult.PROMOTED
            || rcCode == OcfResult.DEGRADED
            || rcCode == OcfResult.DEGRADED_PROMOTED);
  }

  /** Whether a reader who knows {@code other} learns nothing from this. */
  boolean isSameResult(Outcome other) {
    return rcCode == other.rcCode && opStatus == other.opStatus;
  }
}
