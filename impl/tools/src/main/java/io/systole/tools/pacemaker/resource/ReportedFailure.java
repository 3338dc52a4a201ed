package io.systole.tools.pacemaker.resource;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.actions.Cleanup;
import io.systole.cib.FailCountKey;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** {@code crm_resource --fail}: a failure that another program has noticed, as {@code asyncmon}. */
final class ReportedFailure {
  private static final String TASK = "asyncmon";

  private ReportedFailure() {}

  static void record(ResourceRequest request) throws AdminException {
    Resource resource = request.resource();
    List<Node> places =
        request.has("node") ? request.node().stream().toList() : request.places(false);
    if (!resource.isPrimitive() || places.size() != 1) {
      throw AdminException.usage(
          "--fail needs a primitive and one node", "Name them with --resource and --node.");
    }
    Node node = places.getFirst();
    String id = resource.uniqueInstance() ? resource.id() : resource.configId();
    Element last =
        Cleanup.histories(request.cluster(), node).stream()
            .filter(history -> history.id().equals(id))
            .flatMap(history -> history.children("lrm_rsc_op").stream())
            .max(Comparator.comparingInt(entry -> HistoryEntry.of(entry).callId()))
            .orElseThrow(() ->
                new AdminException(
                    Kind.NO_SUCH,
                    id + " has never run on " + node.name(),
                    "See: crm_resource --locate"));
    String now = Long.toString(request.cluster().now());
    String key = "0:0:0:" + new UUID(0, 0);
    Element failure =
        Element.builder("lrm_rsc_op")
            .attributes("id", id + "_last_failure_0", "operation_key", id + "_" + TASK + "_0")
            .attributes("operation", TASK, "interval", "0", "on_node", node.name())
            .attributes("transition-key", key, "transition-magic", "0:1;" + key)
            .attributes("rc-code", "1", "op-status", "0", "last-rc-change", now)
            .attribute("exit-reason", "reported by crm_resource --fail")
            .attribute("call-id", HistoryEntry.of(last).callId() + 1)
            .build();
    Element histories =
        Element.of("lrm_resources").plus(Element.of("lrm_resource", "id", id).plus(failure));
    FailCountKey count = FailCountKey.of(id, TASK, 0);
    request.access().setTransient(node.name(), count.timeAttribute(), Optional.of(now));
    request.access().setTransient(node.name(), count.countAttribute(), Optional.of("value++"));
    request
        .access()
        .edit(
            Element.of("modify", "section", "status", "create", "true")
                .plus(
                    Element.of("node_state", "id", node.id())
                        .plus(Element.of("lrm", "id", node.id()).plus(histories))));
  }
}
