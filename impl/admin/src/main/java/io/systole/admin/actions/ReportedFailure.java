package io.systole.admin.actions;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.cib.FailCountKey;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceHistoryEdits;
import io.systole.xml.Element;
import java.util.Optional;

/** Records a failure that another program has noticed, as an operation {@code asyncmon}. */
public final class ReportedFailure {

  private ReportedFailure() {}

  public static void record(CibAccess access, ClusterState cluster, Resource resource, Node node)
      throws AdminException {
    String id = ResourceHistoryEdits.id(resource);
    Element failure =
        ResourceHistoryEdits.reportedFailure(cluster, node, id)
            .orElseThrow(() ->
                new AdminException(
                    Kind.NO_SUCH,
                    id + " has never run on " + node.name(),
                    "See: crm_resource --locate"));
    FailCountKey count = ResourceHistoryEdits.reportedFailures(id);
    access.setTransient(
        node.name(), count.timeAttribute(), Optional.of(Long.toString(cluster.now())));
    access.setTransient(node.name(), count.countAttribute(), Optional.of("value++"));
    access.edit(failure);
  }
}
