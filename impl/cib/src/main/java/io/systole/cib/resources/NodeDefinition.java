package io.systole.cib.resources;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A node of the configuration. The nodes section lists the node, or a resource defines it as a
 * remote node or guest.
 *
 * @param listed the {@code <node>}, if there is one
 * @param bundle the id of the bundle if the node is a bundle's container, or else empty
 */
public record NodeDefinition(
    String id, String name, NodeKind kind, Optional<Element> listed, String bundle) {

  /** All nodes. The nodes of the nodes section come first. */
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

  /** Looks up how the nodes section spells a remote node's name; the letter case can differ. */
  private static String listedName(String connection, Map<String, String> remotes) {
    return remotes.getOrDefault(NodeName.key(connection), connection);
  }

  /** A remote node's name and its connection's id may differ in letter case. The id wins. */
  private NodeDefinition withNameOf(NodeDefinition connection) {
    return new NodeDefinition(id, connection.name, kind, listed, bundle);
  }

  private static NodeDefinition guest(String name, String bundle) {
    return new NodeDefinition(name, name, NodeKind.GUEST, Optional.empty(), bundle);
  }

  private static NodeDefinition asGuest(NodeDefinition known, NodeDefinition guest) {
    return new NodeDefinition(known.id, guest.name, NodeKind.GUEST, known.listed, guest.bundle);
  }
}
