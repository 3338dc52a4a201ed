package io.systole.protocol.evidence;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/** The commands of {@link EvidenceMachine} to its shell. */
public sealed interface EvidenceEffect {
  /** Ask the node's fence devices for its power; {@link EvidenceEvent.PowerReported} answers. */
  record AskPower(NodeName node) implements EvidenceEffect {}

  /**
   * Ask the engines of all nodes to wait longer for slow nodes, before powered-off nodes are
   * expelled. If a peer does not agree in time, {@link EvidenceEvent.ExpulsionEnded} follows.
   */
  record AskPatience() implements EvidenceEffect {}

  /** Have the engine expel the nodes; {@link EvidenceEvent.ExpulsionEnded} follows. */
  record Expel(ImmutableSortedSet<NodeName> lost) implements EvidenceEffect {}
}
