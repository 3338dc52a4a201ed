package io.systole.cib.resources;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;

/** Recognizes remote connections, and the operations that run on remote nodes or guests. */
public final class RemoteConnections {

  private RemoteConnections() {}

  /** Whether a resource's element, in the configuration or the status, is a remote connection. */
  public static boolean isConnection(Element resource) {
    return resource.attribute("class", "").equals("ocf")
        && resource.attribute("provider", "").equals("pacemaker")
        && resource.attribute("type", "").equals("remote");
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
