package io.systole.protocol.evidence;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/** The commands of {@link EvidenceMachine} to its shell. */
public sealed interface EvidenceEffect {
  /** Ask the node's fence devices whether the node is powered off. */
  record AskPower(NodeName node) implements EvidenceEffect {}

  /**
   * Ask all nodes to raise Corosync's consensus timeout before powered-off nodes are removed from
   * the view. Otherwise Corosync might remove a slow node too. If a peer does not confirm in time,
   * the shell gives up and reports {@link EvidenceEvent.ExpulsionEnded}.
   */
  record AskPatience() implements EvidenceEffect {}

  /** Make the engine expel the nodes; {@link EvidenceEvent.ExpulsionEnded} follows. */
  record Expel(ImmutableSortedSet<NodeName> lost) implements EvidenceEffect {}
}
