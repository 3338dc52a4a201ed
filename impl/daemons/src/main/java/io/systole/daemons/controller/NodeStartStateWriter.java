package io.systole.daemons.controller;

import io.systole.cib.Cib;
import io.systole.cib.options.ClusterOption;
import io.systole.daemons.runtime.NodeStartState;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.node.PacemakerEnvironment;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Sets this node's {@code standby} attribute when the node starts, as {@link NodeStartState} asks.
 * The attribute is sent before the node's history. The DC waits for the history, so its first plan
 * already respects the attribute. A refused write is retried before the controller's next edits.
 *
 * <p>The node counts as just started only if its executor knows no resource. So a daemon's restart
 * or an update in place moves no resource. Nothing is set in maintenance mode, for example during a
 * takeover from Pacemaker.
 */
final class NodeStartStateWriter {
  private final RoleContext context;
  private final CibClient manager;

  private Optional<String> wanted;

  private boolean historyKnown;
  private boolean sent;

  NodeStartStateWriter(RoleContext context, CibClient manager) {
    this.context = context;
    this.manager = manager;
    this.wanted =
        PacemakerEnvironment.value(context.configuration(), PacemakerEnvironment.START_STATE)
            .flatMap(state -> NodeStartState.standby(context.node().value(), state, context.log()));
  }

  /** Detects whether the node has just started. Call it before the machine gets each event. */
  void received(ControllerEvent event) {
    if (event instanceof ControllerEvent.HistoryTold told && !historyKnown) {
      historyKnown = true;
      wanted =
          wanted.filter(_ ->
              told.history().children("lrm_resource").stream()
                  .allMatch(one -> one.children().isEmpty()));
    } else if (event.equals(new ControllerEvent.Disconnected(LocalDaemon.CIB))) {
      sent = false;
    }
  }

  /**
   * Writes the {@code standby} value configured for the node's start, unless that is done already.
   * Call it before the controller's own edits, so that the DC has the value before it plans.
   */
  void beforeProposal(Cib cib) {
    if (wanted.isEmpty() || sent || !historyKnown) {
      return;
    }
    if (cib.options(context.platform().nowMillis() / 1000).flag(ClusterOption.MAINTENANCE_MODE)) {
      context.log().info(PacemakerEnvironment.START_STATE + " is ignored in maintenance mode");
      wanted = Optional.empty();
      return;
    }
    entry(cib).ifPresent(entry -> send(entry, wanted.orElseThrow()));
  }

  private void send(Element entry, String value) {
    sent = true;
    manager.change(
        NodeStartState.change(entry, value),
        () -> {
          wanted = Optional.empty();
          context
              .log()
              .info("has set standby=" + value + " for " + PacemakerEnvironment.START_STATE);
        },
        () -> sent = false);
  }

  /**
   * Finds this node's {@code <node>} element by name, or builds a new one. Empty if the CIB still
   * uses this node's numeric id for a node with another name.
   */
  private Optional<Element> entry(Cib cib) {
    String name = context.node().value();
    return cib.nodes().stream()
        .filter(entry -> NodeName.same(entry.attribute("uname", ""), name))
        .findFirst()
        .or(() ->
            context
                .configuration()
                .member()
                .map(member -> Long.toString(member.id()))
                .filter(id -> cib.nodes().stream().noneMatch(entry -> entry.id().equals(id)))
                .map(id -> Element.of("node", "id", id, "type", "member", "uname", name)));
  }
}
