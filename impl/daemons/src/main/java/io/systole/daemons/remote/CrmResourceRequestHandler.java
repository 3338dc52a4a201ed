package io.systole.daemons.remote;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.FailCountKey;
import io.systole.ipc.IpcException;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.ResourceHistoryEdits;
import io.systole.scheduler.state.ResourceHistoryEdits.History;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Handles the requests of Pacemaker's {@code crm_resource} that change a resource's history. */
record CrmResourceRequestHandler(TunnelSession session, ClusterSeenByRemoteNode nodes) {

  /** Erases the history of some resources, on one node or on all that are online. */
  void erase(Optional<String> name, Predicate<String> resources) throws IpcException {
    ClusterState cluster = nodes.cluster();
    ImmutableSet<String> staying =
        cluster.resources().stream()
            .filter(ResourceHistoryEdits::mustStay)
            .map(ResourceHistoryEdits::id)
            .collect(ImmutableSet.toImmutableSet());
    List<History> histories = new ArrayList<>();
    for (Node node : meant(name)) {
      ResourceHistoryEdits.histories(cluster, node).stream()
          .filter(xml -> resources.test(xml.id()) && !staying.contains(xml.id()))
          .forEach(xml -> histories.add(new History(node, xml)));
    }
    for (List<Element> edits : ResourceHistoryEdits.removals(histories)) {
      Element _ = session.ask("cib", Element.of("change").withChildren(edits));
    }
  }

  void fail(String name, String resource) throws IpcException {
    Node node = nodes.known(name);
    Element failure =
        ResourceHistoryEdits.reportedFailure(nodes.cluster(), node, resource)
            .orElseThrow(() ->
                PacemakerDaemonEmulator.refused(
                    resource + " has never run on " + name, "see crm_resource --locate"));
    FailCountKey key = ResourceHistoryEdits.reportedFailures(resource);
    set(node, key.timeAttribute(), Long.toString(nodes.cluster().now()));
    set(node, key.countAttribute(), "value++");
    Element _ = session.ask("cib", Element.of("change").plus(failure));
  }

  private List<Node> meant(Optional<String> name) throws IpcException {
    if (name.isEmpty()) {
      return nodes.cluster().nodes().stream()
          .filter(node -> node.online() && !node.unclean())
          .toList();
    }
    Node node = nodes.known(name.get());
    if (ResourceHistoryEdits.mustStay(node)) {
      throw PacemakerDaemonEmulator.refused(
          node.name() + " is lost and may still run resources", "fence it first");
    }
    return List.of(node);
  }

  private void set(Node node, String name, String value) throws IpcException {
    Element _ =
        session.ask(
            "attributes", Element.of("update", "node", node.name(), "name", name, "value", value));
  }
}
