package io.systole.protocol.nodes;

import io.systole.kernel.NodeName;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A controller's knowledge of its peers.
 *
 * @param tracker the facts that are kept from round to round
 * @param dcRound present if this node is the DC of a complete round
 * @param early the fencing that this node has requested before its round was complete
 */
public record NodesState(NodeTracker tracker, Optional<DcRound> dcRound, EarlyFencing early) {

  public static final NodesState INITIAL =
      new NodesState(NodeTracker.NONE, Optional.empty(), EarlyFencing.NONE);

  /** Whether a round that this node leads has to leave the peer out. */
  public boolean bars(NodeName node) {
    return tracker.admission().barred().contains(node);
  }

  /** Whether this DC has seen the node fenced in its round. */
  public boolean isDown(NodeName node) {
    return dcRound.filter(dc -> dc.fenced().contains(node)).isPresent();
  }

  /**
   * Whether the ledger may keep orders for the node. The node must be a member, or its missing
   * controller must still have time to return.
   */
  public boolean mayTakeOrders(NodeName node) {
    return dcRound.filter(dc -> dc.members().contains(node)).isPresent()
        || tracker.awaited().contains(node);
  }

  NodesState with(NodeTracker next) {
    return new NodesState(next, dcRound, early);
  }

  NodesState with(EarlyFencing next) {
    return new NodesState(tracker, dcRound, next);
  }

  NodesState with(Optional<DcRound> next) {
    return new NodesState(tracker, next, early);
  }

  NodesState withDcRound(UnaryOperator<DcRound> change) {
    return with(dcRound.map(change));
  }

  NodesState withAdmission(UnaryOperator<JoinAdmission> change) {
    return with(tracker.withAdmission(change.apply(tracker.admission())));
  }
}
