package io.systole.daemons.controller;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.Cause;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.controller.NodeList;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.logging.Level;

/**
 * Follows the list of nodes in {@code corosync.conf}, which Corosync reloads while it runs. The
 * removal of a node that is stopped makes no view, so the file is also read at intervals.
 */
final class NodeListReader implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final RoleContext context;
  private final ControllerEventListener listener;
  private final boolean reloads;
  private NodeList last;
  private boolean closed;

  NodeListReader(RoleContext context, ControllerEventListener listener) {
    this.context = context;
    this.listener = listener;
    this.last = of(context.configuration());
    this.reloads = context.configuration().engine().type() == NodeConfiguration.EngineType.COROSYNC;
    if (reloads) {
      readLater();
    }
  }

  static NodeList of(NodeConfiguration configuration) {
    TreeMap<NodeName, String> nodes = new TreeMap<>();
    for (NodeConfiguration.Member member : configuration.engine().members()) {
      nodes.put(member.node(), Integer.toString(member.id()));
    }
    return new NodeList(ImmutableSortedMap.copyOf(nodes), configuration.engine().minorityQuorum());
  }

  NodeList last() {
    return last;
  }

  /** The view decides which nodes of the list count. Only an unknown node needs the disk. */
  void viewChanged(View view) {
    if (reloads) {
      report(last.nodes().keySet().containsAll(view.nodes()) ? last : read().orElse(last));
    }
  }

  @Override
  public void close() {
    closed = true;
  }

  private void readLater() {
    var _ =
        context
            .loop()
            .after(
                INTERVAL,
                "list of nodes",
                () ->
                    Thread.ofVirtual()
                        .name("node-list")
                        .start(() -> {
                          Optional<NodeList> list = read();
                          context.loop().post("list of nodes", () -> wasRead(list));
                        }));
  }

  private void wasRead(Optional<NodeList> list) {
    if (!closed) {
      list.filter(read -> !read.equals(last)).ifPresent(this::report);
      readLater();
    }
  }

  private Optional<NodeList> read() {
    try {
      return Optional.of(of(NodeConfiguration.read(context.configuration().file())));
    } catch (ConfigurationException e) {
      // Somebody may be editing the file. Corosync keeps its list in that case, too.
      context.log().log(Level.FINE, "the list of nodes stays as it is", e);
      return Optional.empty();
    }
  }

  private void report(NodeList list) {
    if (!list.equals(last)) {
      context.log().info("corosync.conf now lists the nodes " + list.nodes().keySet());
    }
    last = list;
    listener.handle(new ControllerEvent.NodesListed(list), new Cause.Local("corosync.conf"));
  }
}
