package io.systole.daemons.messaging;

import io.systole.cluster.ClusterEngine;
import io.systole.ipc.ClientOptions;
import io.systole.node.config.NodeConfiguration;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.RoleNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Nodes that run the messaging role alone, in one JVM with real sockets. */
final class MessagingCluster implements AutoCloseable {

  private static final int WATCH_OFFSET = 100;

  private final Duration clientTimeout;
  private final TreeMap<String, NodeConfiguration> nodes = new TreeMap<>();
  private final TreeMap<String, RoleNode> running = new TreeMap<>();
  private final List<ClusterEngine> engines = new ArrayList<>();

  MessagingCluster(Duration clientTimeout) {
    this.clientTimeout = clientTimeout;
  }

  void prepare(Path folder, List<String> names) throws Exception {
    Path key = folder.resolve("cluster.key");
    Files.write(key, new byte[32]);
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    StringBuilder members = new StringBuilder();
    for (String name : names) {
      members
          .append("<member node=\"" + name + "\" address=\"127.0.0.1\" port=\"")
          .append(freePort())
          .append("\"/>");
    }
    for (String name : names) {
      String engine = "<engine type='jgroups' key-file='../cluster.key'>" + members + "</engine>";
      nodes.put(name, NodeSettings.write(folder.resolve(name), name, engine));
    }
  }

  ClientOptions client(String node) throws Exception {
    return RoleNode.options(started(node).socket("messaging"), "tester");
  }

  ClusterEngine engine(String node) throws Exception {
    ClusterEngine opened =
        new ConfiguredEngineFactory().open(started(node).configuration(), "tester", "test");
    engines.add(opened);
    return opened;
  }

  private RoleNode started(String name) throws Exception {
    RoleNode node = running.get(name);
    if (node == null) {
      node = new RoleNode(Objects.requireNonNull(nodes.get(name)), new ConfiguredEngineFactory());
      node.timers().useClock();
      running.put(
          name,
          node.start(
              () -> new MessagingRole(ConfiguredEngineFactory::openEmbedded, clientTimeout)));
    }
    return node;
  }

  void stop(String node) {
    Optional.ofNullable(running.remove(node)).ifPresent(RoleNode::close);
  }

  @Override
  public void close() {
    engines.forEach(ClusterEngine::close);
    running.values().forEach(RoleNode::close);
  }

  /** A free port with a free one where the engine's nodes watch each other. */
  private static int freePort() throws IOException {
    while (true) {
      try (ServerSocket first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
          ServerSocket second =
              new ServerSocket(
                  first.getLocalPort() + WATCH_OFFSET, 1, InetAddress.getLoopbackAddress())) {
        return second.getLocalPort() - WATCH_OFFSET;
      } catch (IOException e) {
        if (!(e instanceof java.net.BindException)) {
          throw e;
        }
      }
    }
  }
}
