package io.systole.protocol.executor;

import com.google.common.collect.Comparators;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import java.util.Locale;

/**
 * The highest role that a resource might have on an executor's node: none, started or promoted.
 * Unlike the history, this claim survives a clean-up, an orderly stop of the daemons and a
 * reconnect of a remote node. The claim ends when the node loses power.
 *
 * <p>Spec: {@code claim} of ExecutorNode.
 */
public enum LocalClaim {
  NONE,
  STARTED,
  PROMOTED;

  /**
   * The XML attribute of {@code <lrm_resource>} for the highest role that the resource might have.
   * It is needed when the recorded results do not show that role, for example after a clean-up.
   */
  public static final String ATTRIBUTE = "claim";

  /** The spelling in the CIB and in the journal. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The resource's highest possible role while the order runs. A start counts before it ends. */
  LocalClaim during(OperationOrder order) {
    if (!order.activates() || order.agent().isConnection()) {
      return this;
    }
    return order.operation().isStart() ? atLeastStarted() : PROMOTED;
  }

  /** The claim after a result. A failed stop or demotion leaves the claim unchanged. */
  LocalClaim after(RecordedResult entry) {
    OperationOrder order = entry.order();
    if (entry.showsStopped() || order.agent().isFenceDevice() || order.agent().isConnection()) {
      return NONE;
    }
    Task task = order.operation().task();
    if (task == Task.MONITOR) {
      return afterMonitor(entry);
    }
    return task == Task.DEMOTE && isSuccess(entry.outcome())
        ? Comparators.min(this, STARTED)
        : this;
  }

  /**
   * The highest role that the resource might have after a monitor. A probe looks for the actual
   * role, so it can lower promoted to started. A recurring monitor expects one role, and any other
   * answer is a failure. A failed resource might still be active, so the role is not lowered.
   */
  private LocalClaim afterMonitor(RecordedResult entry) {
    Outcome outcome = entry.outcome();
    boolean done = outcome.opStatus() == Outcome.DONE;
    if (outcome.opStatus() == Outcome.CANCELLED
        || outcome.opStatus() == Outcome.NOT_CONNECTED
        || (done && outcome.rcCode() == OcfResult.NOT_RUNNING)) {
      return this;
    }
    if (done && (entry.showsPromoted() || outcome.rcCode() == OcfResult.PROMOTED_FAILED)) {
      return PROMOTED;
    }
    return entry.order().operation().isProbe() && outcome.findsActive()
        ? STARTED
        : atLeastStarted();
  }

  private LocalClaim atLeastStarted() {
    return Comparators.max(this, STARTED);
  }

  private static boolean isSuccess(Outcome outcome) {
    return outcome.opStatus() == Outcome.DONE && outcome.rcCode() == OcfResult.OK;
  }
}
