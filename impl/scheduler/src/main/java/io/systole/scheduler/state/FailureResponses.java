package io.systole.scheduler.state;

import com.google.common.collect.Comparators;
import io.systole.kernel.Task;
import io.systole.scheduler.state.OperationResultEvaluator.Outcome;

/** Chooses the response to a failed operation, by its options, the fail counts and its age. */
final class FailureResponses {

  private final ClusterReader cluster;
  private final OperationOptionResolver metas;

  FailureResponses(ClusterReader cluster) {
    this.cluster = cluster;
    this.metas = new OperationOptionResolver(cluster);
  }

  OnFail to(Outcome outcome, HistoryEntry entry) {
    int counted = counted(outcome, entry.operation(), entry.intervalMillis());
    OnFail own = metas.onFail(outcome.resource, entry.operation(), entry.intervalMillis(), counted);
    boolean escalates = entry.task() == Task.DEMOTE && own != OnFail.IGNORE;
    return unlessOverdue(outcome, escalates ? escalated(outcome, own) : own);
  }

  /** The escalation of earlier failures, if that is at least a ban; else {@code IGNORE}. */
  OnFail toEarlierFailures(Outcome outcome) {
    OnFail earlier = escalated(outcome, OnFail.IGNORE);
    return earlier.compareTo(OnFail.BAN) >= 0 ? unlessOverdue(outcome, earlier) : OnFail.IGNORE;
  }

  /** An overdue failure causes only a restart in place of a response that ends with the expiry. */
  private static OnFail unlessOverdue(Outcome outcome, OnFail onFail) {
    boolean lasts = onFail == OnFail.BAN || onFail == OnFail.STOP || onFail == OnFail.STANDBY;
    return lasts && outcome.overdue ? OnFail.RESTART : onFail;
  }

  /**
   * Returns {@code own}, or a more severe {@code on-fail} response that an earlier failure demands.
   * Only operations with {@code max-fail-restart} or {@code fail-escalation} are checked. Their
   * earlier failures come from the fail counts, because the history keeps only the newest failure.
   */
  private OnFail escalated(Outcome outcome, OnFail own) {
    OnFail worst = Comparators.max(own, escalation(outcome, Task.PROMOTE.word(), 0));
    for (Operation operation : outcome.resource.operations) {
      if (operation.intervalMillis() > 0) {
        worst =
            Comparators.max(
                worst, escalation(outcome, operation.name(), operation.intervalMillis()));
      }
    }
    return worst;
  }

  private OnFail escalation(Outcome outcome, String task, long interval) {
    int counted = counted(outcome, task, interval);
    return counted > 0 && metas.policy(outcome.resource, task, interval).isLimited()
        ? metas.onFail(outcome.resource, task, interval, counted)
        : OnFail.IGNORE;
  }

  private int counted(Outcome outcome, String task, long interval) {
    return cluster.failures.ofOperation(outcome.resource, outcome.node, task, interval);
  }
}
