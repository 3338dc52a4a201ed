package io.systole.node.config;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.cluster.corosync.HostResolver;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The settings of a node that has no {@code systole.xml}, but only a {@code corosync.conf}, as
 * after a setup by one of Pacemaker's front ends.
 */
public final class DefaultConfiguration {

  /** The path of an installed node's configuration. The file is optional. */
  public static final Path FILE = Path.of("/etc/systole/systole.xml");

  public static final Path STATE = Path.of("/var/lib/systole");
  public static final Path RUN = Path.of("/run/systole");

  /** The default file of the key that is shared with remote nodes. */
  public static final Path REMOTE_KEY = Path.of("/etc/pacemaker/authkey");

  private DefaultConfiguration() {}

  /** The usual content of {@code systole.xml} for a node that runs on Corosync. */
  public static Element of(String cluster, String node) {
    return Element.of("systole", "cluster", cluster, "node", node, "group", "haclient")
        .plus(Element.of("engine", "type", "corosync"))
        .plus(Element.of("agents", "ocf", "/usr/lib/ocf", "fence", "/usr/sbin"));
  }

  /** The name of this machine; empty if the kernel does not report one. */
  public static String hostName() {
    return HostResolver.system().ownName();
  }

  /** Whether the file is missing and the default configuration applies in its place. */
  public static boolean standsInFor(Path file) {
    try {
      return inPlaceOf(file).isPresent();
    } catch (ConfigurationException noNode) {
      return false;
    }
  }

  /** Derives a missing {@code systole.xml} from corosync.conf; empty if that is not possible. */
  static Optional<Element> inPlaceOf(Path file) throws ConfigurationException {
    if (!file.equals(FILE) || !Files.exists(CorosyncConf.DEFAULT)) {
      return Optional.empty();
    }
    try {
      CorosyncConf conf = CorosyncConf.read(CorosyncConf.DEFAULT);
      return conf.isExample() ? Optional.empty() : Optional.of(from(conf, hostName()));
    } catch (CorosyncConf.MalformedException e) {
      throw new ConfigurationException(FILE, 0, "there is no such file, and " + e.getMessage());
    }
  }

  /**
   * Builds the default settings for this node. Like Corosync, this method finds the node's entry in
   * {@code conf} by the full host name, the short host name, or an address.
   */
  static Element from(CorosyncConf conf, String host)
      throws CorosyncConf.MalformedException, ConfigurationException {
    ImmutableList<Predicate<CorosyncConf.Node>> signs =
        ImmutableList.of(
            node -> NodeName.same(node.name().orElse(""), host),
            node -> NodeName.same(shortened(node.name().orElse("")), shortened(host)),
            node -> node.addresses().stream().anyMatch(HostResolver.system()::isOwn));
    for (Predicate<CorosyncConf.Node> sign : signs) {
      List<String> names =
          conf.nodes().stream().filter(sign).flatMap(node -> node.name().stream()).toList();
      if (names.size() == 1) {
        return of(conf.value("totem", "cluster_name").orElse("cluster"), names.getFirst());
      }
    }
    throw new ConfigurationException(
        FILE,
        0,
        "there is no such file, and corosync.conf has no single node with a 'name' that is "
            + host
            + " or has an address of this machine; correct it, or write this file"
            + " (see systole.xml.example beside it)");
  }

  private static String shortened(String name) {
    return Splitter.on('.').split(name).iterator().next();
  }
}
