package io.systole.protocol.evidence;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/** The commands of {@link EvidenceMachine} to its shell. */
public sealed interface EvidenceEffect {
  /** Ask the node's fence devices for its power; {@link EvidenceEvent.PowerReported} answers. */
  record AskPower(NodeName node) implements EvidenceEffect {}

  /**
   * Ask all engines to wait longer for slow nodes, so that expelling the powered-off nodes drops no
   * running node. If a peer does not agree in time, {@link EvidenceEvent.ExpulsionEnded} follows.
   */
  record AskPatience() implements EvidenceEffect {}

  /** Have the engine expel the nodes; {@link EvidenceEvent.ExpulsionEnded} follows. */
  record Expel(ImmutableSortedSet<NodeName> lost) implements EvidenceEffect {}
}
