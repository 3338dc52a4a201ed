package io.systole.setup.nodes;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.NodeName;
import io.systole.node.config.DefaultConfiguration;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@code systole.xml} of a node, which may be on another machine. Unlike {@code
 * NodeConfiguration}, this class does not open the files that {@code systole.xml} refers to.
 */
record NodeSettings(Path file, Element xml) {

  private static final ImmutableList<String> WITH_FILES =
      ImmutableList.of("engine", "remote", "remote-nodes", "coordination");

  static NodeSettings of(NodeFileContent file) throws AdminException {
    try {
      Element xml = Xml.parseCommented(new ByteArrayInputStream(file.content()), XmlLimits.MESSAGE);
      if (xml.is("systole") && xml.has("cluster") && xml.has("node")) {
        return new NodeSettings(file.path(), xml);
      }
      throw new AdminException(Kind.DATA, file + " is no configuration of a node", "");
    } catch (XmlException | IOException e) {
      throw new AdminException(Kind.DATA, file + " is not well-formed: " + e.getMessage(), "");
    }
  }

  NodeFileContent asFile() {
    return NodeFileContent.of(
        file,
        NodeFileContent.Access.PUBLIC,
        Xml.writeIndented(xml).getBytes(StandardCharsets.UTF_8));
  }

  String cluster() {
    return xml.attribute("cluster", "");
  }

  boolean isOf(String cluster, String node) {
    return cluster().equals(cluster) && NodeName.same(xml.attribute("node", ""), node);
  }

  Path state() {
    return path(xml, "state").orElse(DefaultConfiguration.STATE);
  }

  Path run() {
    return path(xml, "run").orElse(DefaultConfiguration.RUN);
  }

  Optional<Path> corosyncConf() {
    return xml.child("engine")
        .filter(engine -> engine.attribute("type", "").strip().equals("corosync"))
        .map(engine -> path(engine, "corosync-conf").orElse(CorosyncConf.DEFAULT));
  }

  Optional<Path> watchdog() {
    return xml.child("supervision").flatMap(supervision -> path(supervision, "watchdog"));
  }

  /** The files that all nodes share: keys, accounts and CA certificates. */
  List<Path> sharedFiles() {
    return Stream.concat(
            named("key-file", "accounts", "ca"), Stream.of(DefaultConfiguration.REMOTE_KEY))
        .toList();
  }

  /** The certificates that belong only to this node, and their private keys. */
  List<Path> ownFiles() {
    return named("certificate", "key").toList();
  }

  /**
   * A copy of the settings for another node.
   *
   * @param addresses maps each address of this node to the other node's address on the same link
   */
  NodeSettings forNode(String node, Map<String, String> addresses) {
    List<Element> children =
        xml.children().stream()
            .map(child ->
                child
                    .attribute("address")
                    .map(addresses::get)
                    .map(address -> child.with("address", address))
                    .orElse(child))
            .toList();
    return new NodeSettings(file, xml.with("node", node).withChildren(children));
  }

  /** The addresses at which the node listens for tools and applications. */
  List<String> addresses() {
    return xml.children().stream().flatMap(child -> child.attribute("address").stream()).toList();
  }

  private Stream<Path> named(String... attributes) {
    return xml.children().stream()
        .filter(child -> WITH_FILES.contains(child.name()))
        .flatMap(child -> Stream.of(attributes).flatMap(name -> path(child, name).stream()));
  }

  private Optional<Path> path(Element element, String attribute) {
    return element
        .attribute(attribute)
        .filter(value -> !value.isEmpty())
        .map(value -> file.resolveSibling(value).normalize());
  }
}
