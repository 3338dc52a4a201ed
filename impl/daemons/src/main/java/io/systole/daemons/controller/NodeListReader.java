package io.systole.daemons.controller;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.StepCause;
import io.systole.kernel.View;
import io.systole.node.config.NodeConfiguration;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.leadership.NodeList;
import java.util.TreeMap;

/** Notifies the controller when the engine's configured list of nodes changes. */
final class NodeListReader implements AutoCloseable {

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
    context.onEngineChange(() -> {
      if (!closed) {
        report();
      }
    });
  }

  static NodeList of(NodeConfiguration configuration) {
    TreeMap<NodeName, String> nodes = new TreeMap<>();
    for (NodeConfiguration.Member member : configuration.engine().members()) {
      nodes.put(member.node(), Long.toString(member.id()));
    }
    return new NodeList(
        ImmutableSortedMap.copyOf(nodes),
        configuration.engine().minorityQuorum(),
        configuration
            .engine()
            .quorum()
            .times()
            .resetTime(configuration.supervision().watchdogTimeout()));
  }

  NodeList last() {
    return last;
  }

  /** Reports the node list. Rereads corosync.conf first if the view has an unlisted node. */
  void viewChanged(View view) {
    if (reloads) {
      if (!last.nodes().keySet().containsAll(view.nodes())) {
        context.rereadEngine();
      }
      report();
    }
  }

  @Override
  public void close() {
    closed = true;
  }

  private void report() {
    NodeList list = of(context.configuration());
    if (!list.nodes().equals(last.nodes())) {
      context.log().info("corosync.conf now lists the nodes " + list.nodes().keySet());
    }
    last = list;
    listener.handle(new ControllerEvent.NodesListed(list), new StepCause.Local("corosync.conf"));
  }
}
