package io.systole.protocol.nodes;

import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import java.util.Optional;

/**
 * The fencing of a lost node, requested as soon as the DC opens the epoch, so that the device works
 * while the members join and the scheduler plans. The fencing's result is held back until the first
 * plan has stored its duties and sent its first orders. The first plan therefore still contains the
 * fencing, with the usual orderings and notifications.
 *
 * @param epoch the number of the last epoch for which an early fencing was considered
 * @param target the node to fence; empty once the plan's first orders are sent
 * @param result the fencing's result, while it is held back
 */
public record EarlyFencing(
    long epoch, Optional<NodeName> target, Optional<NodesEvent.FenceEnded> result) {

  static final EarlyFencing NONE = none(0);

  static EarlyFencing none(long epoch) {
    return new EarlyFencing(epoch, Optional.empty(), Optional.empty());
  }

  /** Whether the DC has already considered an early fencing for this round. */
  public boolean isOf(Epoch round) {
    return round.number() == epoch;
  }

  boolean isAgainst(NodeName node) {
    return target.equals(Optional.of(node));
  }
}
