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
 * Writes the {@link NodeStartState} of this node to the CIB, as an administrator would. That change
 * is sent before the node's history, which the DC awaits in the join. So the DC never plans without
 * the start state, unless the cluster refuses the change. A refused change is sent again before the
 * controller's next proposal of edits.
 *
 * <p>The start state is written only if the executor knows no resource, which means that the node
 * has just started. So a daemon's restart or an update in place moves no resource. In maintenance
 * mode, as in a takeover, the start state is ignored.
 */
final class NodeStartStateWriter {
  private final RoleContext context;
  private final CibClient manager;

  /** The value of {@code standby} that is still to be written to the CIB. */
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

  /** Call this for each event, before the controller's machine handles it. */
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

  /** Writes the start state if due. Call it just before edits are proposed, for a current CIB. */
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

  /** This node's entry. Empty while another node has its id, until the DC assigns a free id. */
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
