package io.systole.testing.roles;

import io.systole.daemons.cib.CibRole;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;

/** Plays the controller for the CIB manager of a {@link RoleNode}. */
public final class CibRounds {

  private static final Element STATE = Element.of("state");

  private CibRounds() {}

  /** Waits for the manager's first view, and makes its CIB everybody's in the next epoch. */
  public static void synchronise(RoleNode node) throws IpcException {
    IpcClient cib = node.client(CibRole.NAME);
    Element state = Timeouts.until(() -> cib.request(STATE), answer -> answer.has("replicas"));
    long epoch = Long.parseLong(state.attribute("seen", "0")) + 1;
    Element _ = cib.request(order(node, epoch, node.name()));
  }

  /** The order to make the node's CIB everybody's in an epoch of {@code coordinator}. */
  public static Element order(RoleNode node, long epoch, NodeName coordinator) throws IpcException {
    return Element.builder("synchronise")
        .attribute("epoch", epoch)
        .attribute("coordinator", coordinator.value())
        .attribute("source", node.name().value())
        .attribute("replicas", node.client(CibRole.NAME).request(STATE).attribute("replicas", ""))
        .attribute("quorate", "true")
        .build();
  }
}
