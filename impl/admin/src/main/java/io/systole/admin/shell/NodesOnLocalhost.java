package io.systole.admin.shell;

import com.google.common.net.InetAddresses;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.kernel.NodeName;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** Finds other nodes that run on this machine, as in a demo. They are reached without ssh. */
public final class NodesOnLocalhost {

  private NodesOnLocalhost() {}

  /** The configuration of a node; empty if the node runs on another machine. */
  public static Optional<NodeConfiguration> find(NodeConfiguration self, String node)
      throws AdminException {
    if (!isOnThisMachine(self, node)) {
      return Optional.empty();
    }
    Path own = Objects.requireNonNull(self.file().toAbsolutePath().getParent());
    Path file = own.resolveSibling(node).resolve("systole.xml");
    try {
      return Optional.of(NodeConfiguration.read(file));
    } catch (ConfigurationException e) {
      throw new AdminException(
          Kind.CONFIGURATION,
          "it runs on this machine too, and its configuration is not " + file,
          "");
    }
  }

  /** Whether the node has a loopback address, which only nodes on this machine can reach. */
  private static boolean isOnThisMachine(NodeConfiguration self, String node) {
    return self.engine().members().stream()
        .filter(member -> NodeName.same(member.node().value(), node))
        .anyMatch(member ->
            InetAddresses.isInetAddress(member.address())
                && InetAddresses.forString(member.address()).isLoopbackAddress());
  }
}
