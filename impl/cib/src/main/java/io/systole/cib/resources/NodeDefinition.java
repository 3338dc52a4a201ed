package io.systole.cib.resources;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A node that the configuration knows: it is listed in the nodes section, or implied by a
 * connection resource.
 *
 * @param listed the {@code <node>}, if there is one
 * @param bundle the id of the bundle whose replica the node is, or the empty string
 */
public record NodeDefinition(
    String id, String name, NodeKind kind, Optional<Element> listed, String bundle) {

  /** All nodes, those of the nodes section first. */
  public static ImmutableList<NodeDefinition> all(Element configuration) {
    Map<String, NodeDefinition> nodes = new LinkedHashMap<>();
    Map<String, String> remotes = new LinkedHashMap<>();
    for (Element node : configuration.child("nodes").orElse(Element.of("nodes")).children("node")) {
      boolean remote = node.attribute("type", "member").equals("remote");
      String name = node.attribute("uname", "");
      NodeKind kind = remote ? NodeKind.REMOTE : NodeKind.MEMBER;
      nodes.put(name, new NodeDefinition(node.id(), name, kind, Optional.of(node), ""));
      if (remote) {
        remotes.put(NodeName.key(name), name);
      }
    }
    Element resources = configuration.child("resources").orElse(Element.of("resources"));
    GuestConnections.of(resources)
        .forEach(connection ->
            nodes.merge(
                listedName(connection.id(), remotes),
                guest(connection.id(), ""),
                NodeDefinition::asGuest));
    for (Element bundle : resources.children("bundle")) {
      Optional<BundleSpec> spec = BundleSpec.of(bundle).filter(BundleSpec::connected);
      for (int i = 0; spec.isPresent() && i < spec.get().replicas(); i++) {
        String name = spec.get().nodeName(i);
        nodes.merge(listedName(name, remotes), guest(name, bundle.id()), NodeDefinition::asGuest);
      }
    }
    resources
        .descendants()
        .filter(element -> element.is("primitive") && RemoteConnections.isConnection(element))
        .map(Element::id)
        .forEach(name ->
            nodes.merge(
                listedName(name, remotes),
                new NodeDefinition(name, name, NodeKind.REMOTE, Optional.empty(), ""),
                NodeDefinition::withNameOf));
    return ImmutableList.copyOf(nodes.values());
  }

  /** A remote node's name as in the nodes section, where its letter case may be different. */
  private static String listedName(String connection, Map<String, String> remotes) {
    return remotes.getOrDefault(NodeName.key(connection), connection);
  }

  /** Takes the letter case of the connection's id, because the node reports under that name. */
  private NodeDefinition withNameOf(NodeDefinition connection) {
    return new NodeDefinition(id, connection.name, kind, listed, bundle);
  }

  private static NodeDefinition guest(String name, String bundle) {
    return new NodeDefinition(name, name, NodeKind.GUEST, Optional.empty(), bundle);
  }

  /** Turns a node of the nodes section into a guest node, which keeps its id and attributes. */
  private static NodeDefinition asGuest(NodeDefinition known, NodeDefinition guest) {
    return new NodeDefinition(known.id, guest.name, NodeKind.GUEST, known.listed, guest.bundle);
  }
}
