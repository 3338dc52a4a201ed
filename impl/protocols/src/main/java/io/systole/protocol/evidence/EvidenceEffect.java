package io.systole.protocol.evidence;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/** The commands of {@link EvidenceMachine} to its shell. */
public sealed interface EvidenceEffect {
  /** Ask the node's devices; the answer is {@link EvidenceEvent.PowerReported}. */
  record AskPower(NodeName node) implements EvidenceEffect {}

  /**
   * Have the engines of all nodes wait longer for a slow node. If not all peers grant that in time,
   * the end is {@link EvidenceEvent.ExpulsionEnded}.
   */
  record AskPatience() implements EvidenceEffect {}

  /** Have the engine form a view; the end is {@link EvidenceEvent.ExpulsionEnded}. */
  record Expel(ImmutableSortedSet<NodeName> lost) implements EvidenceEffect {}
}
