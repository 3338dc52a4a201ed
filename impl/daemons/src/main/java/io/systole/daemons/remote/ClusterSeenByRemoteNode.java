package io.systole.daemons.remote;

import com.google.common.base.Ascii;
import io.systole.ipc.IpcException;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.util.Optional;

/** The cluster as a remote node may see it. */
record ClusterSeenByRemoteNode(ClusterState cluster) {

  static ClusterSeenByRemoteNode read(TunnelSession session) throws IpcException {
    return of(session.ask("cib", Element.of("query")));
  }

  static ClusterSeenByRemoteNode of(Element cib) {
    long now = System.currentTimeMillis() / 1000;
    return new ClusterSeenByRemoteNode(ClusterState.readPresent(cib, now, Origin.LIVE));
  }

  Optional<Node> find(String name) {
    return cluster.nodes().stream()
        .filter(node -> Ascii.equalsIgnoreCase(node.name(), name))
        .findFirst();
  }

  /** The name as the cluster spells it. An unknown name is returned as it is. */
  String spelling(String name) {
    return find(name).map(Node::name).orElse(name);
  }

  Node known(String name) throws IpcException {
    return find(name)
        .orElseThrow(() ->
            PacemakerDaemonEmulator.refused("there is no node '" + name + "'", "see crm_mon"));
  }
}
