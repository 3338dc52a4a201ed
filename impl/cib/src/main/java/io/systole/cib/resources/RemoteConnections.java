package io.systole.cib.resources;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;

/** Connections to remote and guest nodes that the histories tell of, configured or not. */
public final class RemoteConnections {

  private RemoteConnections() {}

  /** Whether a history, or a configured primitive, is that of a connection. */
  public static boolean isConnection(Element resource) {
    return resource.attribute("class", "").equals("ocf")
        && resource.attribute("provider", "").equals("pacemaker")
        && resource.attribute("type", "").equals("remote");
  }

  /** The histories of connections on all nodes. */
  public static ImmutableList<Element> of(Element status) {
    ImmutableList.Builder<Element> found = ImmutableList.builder();
    for (Element state : status.children("node_state")) {
      state
          .at("lrm", "lrm_resources")
          .ifPresent(all ->
              all.children("lrm_resource").stream()
                  .filter(RemoteConnections::isConnection)
                  .forEach(found::add));
    }
    return found.build();
  }

  /** The remote node on which an {@code <rsc_op>} of a graph runs; empty for a cluster node. */
  public static Optional<NodeName> target(Element operation) {
    return operation
        .attribute("on_node")
        .filter(node ->
            !operation.attribute("router_node", node).equals(node) && NodeName.isValid(node))
        .map(NodeName::new);
  }
}
