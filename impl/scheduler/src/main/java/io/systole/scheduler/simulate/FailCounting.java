package io.systole.scheduler.simulate;

import io.systole.cib.FailCountKey;
import io.systole.cib.values.Score;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import java.util.List;

/** Counts a failure in a node's transient attributes, as the controller does. */
final class FailCounting {

  private FailCounting() {}

  /**
   * Counts one failure and records its time.
   *
   * @param fatal whether the fail count becomes infinite
   * @return the attributes that were set; empty if the result does not count as a failure
   */
  static List<SimulatedChangeDescription.OfAttribute> add(
      StatusDraft.NodeDraft node, InjectedOperation failure, boolean fatal, long nowEpochSeconds) {
    boolean probe = Task.of(failure.task()) == Task.MONITOR && failure.intervalMillis() == 0;
    if (failure.rc() == OcfResult.OK || (probe && failure.rc() == OcfResult.NOT_RUNNING)) {
      return List.of();
    }
    FailCountKey key =
        FailCountKey.of(failure.resource(), failure.task(), failure.intervalMillis());
    String count = key.countAttribute();
    String last = key.timeAttribute();
    String now = Long.toString(nowEpochSeconds);
    String failures = fatal ? "INFINITY" : oneMore(node.attribute(count).orElse("0"));
    node.setAttribute(count, failures);
    node.setAttribute(last, now);
    return List.of(
        new SimulatedChangeDescription.OfAttribute(count, failures, node.id()),
        new SimulatedChangeDescription.OfAttribute(last, now, node.id()));
  }

  private static String oneMore(String old) {
    return Score.text(Score.add(Score.parse(old, 0), 1));
  }
}
