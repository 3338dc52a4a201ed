package io.systole.scheduler.simulate;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ParameterDigest;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.ParameterChangeCheck;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Map;

/**
 * The outcome of a simulated operation, and the entries of the history that it leaves.
 *
 * @param parameters the parameters that the agent received
 * @param expectedRc the result that means success
 * @param migration names of the source and the target of a migration; empty for anything else
 * @param notified the subject of a notification, such as {@code pre_notify_start}; else empty
 */
record OperationResult(
    String task,
    long intervalMillis,
    int rc,
    int expectedRc,
    Map<String, String> parameters,
    Map<String, String> migration,
    String notified,
    long nowEpochSeconds) {

  private static final String FEATURES = "3.20.5";
  private static final String NOBODY = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

  /** Builds a result that the user has made up for a simulation, such as a failed monitor. */
  static OperationResult injected(
      InjectedOperation spec, ClusterState cluster, Resource resource, Node node) {
    boolean probe = Task.of(spec.task()) == Task.MONITOR && spec.intervalMillis() == 0;
    Map<String, String> parameters =
        new ParameterChangeCheck(cluster, container -> null)
            .parameters(resource, node, spec.task(), spec.intervalMillis());
    return new OperationResult(
        spec.task(),
        spec.intervalMillis(),
        spec.rc(),
        probe ? OcfResult.NOT_RUNNING : 0,
        parameters,
        ImmutableMap.of(),
        "",
        cluster.now());
  }

  static boolean isSimulated(Element entry) {
    return entry.attribute("transition-key", "").endsWith(NOBODY);
  }

  void record(StatusDraft.HistoryDraft history, String node) {
    String resource = history.resource();
    int call = history.nextCall();
    if (!notified.isEmpty()) {
      history.put(entry(resource + "_" + notified + "_0", resource + "_notify_0", call, node));
      return;
    }
    boolean migrates = Task.of(task).migrates();
    boolean failed = rc != expectedRc;
    String key = resource + "_" + recordedTask() + "_" + intervalMillis;
    if (!migrates && failed) {
      history.put(entry(resource + "_last_failure_0", key, call, node));
      if (intervalMillis > 0) {
        return;
      }
    }
    boolean ownEntry = migrates || (intervalMillis > 0 && !failed);
    history.put(entry(ownEntry ? key : resource + "_last_0", key, call, node));
  }

  /** The task to record. A successful reload is recorded as a start. */
  private String recordedTask() {
    return Task.of(task).reloads() && rc == expectedRc ? Task.START.word() : task;
  }

  private Element entry(String id, String key, int call, String node) {
    String transition = call + ":-1:" + expectedRc + ":" + NOBODY;
    Element.Builder entry =
        Element.builder("lrm_rsc_op")
            .attributes("id", id, "operation_key", key, "operation", recordedTask())
            .attributes("crm-debug-origin", "crm_simulate", "crm_feature_set", FEATURES)
            .attributes("transition-key", transition)
            .attributes("transition-magic", "0:" + rc + ";" + transition)
            .attributes("exit-reason", "", "on_node", node)
            .attribute("call-id", call)
            .attributes(OperationRecord.result(rc, OperationRecord.DONE))
            .attribute("interval", intervalMillis)
            .attribute("last-rc-change", nowEpochSeconds)
            .attributes("exec-time", "0", "queue-time", "0")
            .attributes(migration);
    return entry.attribute("op-digest", ParameterDigest.of(parameters)).build();
  }
}
