package io.systole.protocol.evidence;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/** The commands of {@link EvidenceMachine} to its shell. */
public sealed interface EvidenceEffect {
  /** Ask the node's devices; the answer is {@link EvidenceEvent.PowerReported}. */
  record AskPower(NodeName node) implements EvidenceEffect {}

  /** Have the engine form a view; the end is {@link EvidenceEvent.ExpulsionEnded}. */
  record Expel(ImmutableSortedSet<NodeName> lost) implements EvidenceEffect {}
}
