package io.systole.scheduler.underway;

import com.google.common.collect.ImmutableList;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import java.util.List;

/**
 * A resource that might be active on some nodes, although their histories do not show it as active.
 * The resource must be stopped on these nodes before it is activated anywhere.
 *
 * @param entries the operations with an unknown outcome, and the stops and demotions that followed
 */
public record PossiblyActiveResource(
    ImmutableList<NodeName> nodes, ImmutableList<LedgerEntry> entries) {
  public LedgerEntry.Call call() {
    return entries.getFirst().call();
  }

  boolean mayBePromoted(LedgerEntriesForPlanning underWay) {
    return entries.stream()
            .anyMatch(one -> one.call().is(Task.PROMOTE) || one.call().is(Task.DEMOTE))
        && entries.stream()
            .noneMatch(one -> one.call().is(Task.DEMOTE) && !underWay.hasUnknownOutcome(one));
  }

  /** The nodes that still need a stop. Nodes with a running or finished stop are left out. */
  public List<NodeName> openNodes(LedgerEntriesForPlanning underWay) {
    return nodes.stream()
        .filter(node -> !underWay.isDown(node) && !isCleared(underWay, node))
        .filter(node ->
            entries.stream()
                .noneMatch(one ->
                    one.call().is(Task.STOP)
                        && one.call().node().equals(node)
                        && !underWay.hasUnknownOutcome(one)))
        .toList();
  }

  /** Whether the ledger proves that the resource is off the node, for example after a fencing. */
  private boolean isCleared(LedgerEntriesForPlanning underWay, NodeName node) {
    return underWay.hasClaims()
        && entries.stream().noneMatch(LedgerEntry::isOpen)
        && !underWay.isClaimed(call().resource(), node.value());
  }
}
