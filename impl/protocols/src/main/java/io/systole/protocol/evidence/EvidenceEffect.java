package io.systole.protocol.evidence;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/** The commands of {@link EvidenceMachine} to its shell. */
public sealed interface EvidenceEffect {
  /** Ask the node's fence devices whether the node is powered off. */
  record AskPower(NodeName node) implements EvidenceEffect {}

  /**
   * Ask all engines to wait longer for slow nodes. Otherwise a slow node might be expelled along
   * with the powered-off nodes. If a peer does not agree in time, {@link
   * EvidenceEvent.ExpulsionEnded} follows.
   */
  record AskPatience() implements EvidenceEffect {}

  /** Make the engine expel the nodes; {@link EvidenceEvent.ExpulsionEnded} follows. */
  record Expel(ImmutableSortedSet<NodeName> lost) implements EvidenceEffect {}
}
