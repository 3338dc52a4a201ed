package io.systole.admin.actions;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.cib.FailCountKey;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.OcfResult;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;

/** Records a failure that another program has noticed, as an operation {@code asyncmon}. */
public final class ReportedFailure {

  private static final String TASK = "asyncmon";

  private ReportedFailure() {}

  public static void record(CibAccess access, ClusterState cluster, Resource resource, Node node)
      throws AdminException {
    String id = resource.uniqueInstance() ? resource.id() : resource.configId();
    OperationRecord last =
        Cleanup.histories(cluster, node).stream()
            .filter(history -> history.id().equals(id))
            .flatMap(history -> OperationRecord.in(history).stream())
            .max(Comparator.comparingInt(OperationRecord::callId))
            .orElseThrow(() ->
                new AdminException(
                    Kind.NO_SUCH,
                    id + " has never run on " + node.name(),
                    "See: crm_resource --locate"));
    String now = Long.toString(cluster.now());
    String key = "0:0:0:" + new UUID(0, 0);
    Element failure =
        Element.builder("lrm_rsc_op")
            .attributes("id", id + "_last_failure_0", "operation_key", id + "_" + TASK + "_0")
            .attributes("operation", TASK, "interval", "0", "on_node", node.name())
            .attributes("transition-key", key, "transition-magic", "0:1;" + key)
            .attributes(OperationRecord.result(OcfResult.ERROR, OperationRecord.DONE))
            .attribute("last-rc-change", now)
            .attribute("exit-reason", "reported by crm_resource --fail")
            .attribute("call-id", last.callId() + 1)
            .build();
    Element histories =
        Element.of("lrm_resources").plus(Element.of("lrm_resource", "id", id).plus(failure));
    FailCountKey count = FailCountKey.of(id, TASK, 0);
    access.setTransient(node.name(), count.timeAttribute(), Optional.of(now));
    access.setTransient(node.name(), count.countAttribute(), Optional.of("value++"));
    access.edit(
        Element.of("modify", "section", "status", "create", "true")
            .plus(
                Element.of("node_state", "id", node.id())
                    .plus(Element.of("lrm", "id", node.id()).plus(histories))));
  }
}
