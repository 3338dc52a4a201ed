package io.systole.protocol.evidence;

import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;

/** The inputs of {@link EvidenceMachine}. */
public sealed interface EvidenceEvent {
  record ViewChanged(View view) implements EvidenceEvent {}

  record HeartbeatArrived(NodeName node) implements EvidenceEvent {}

  record SilenceNoticed(NodeName node) implements EvidenceEvent {}

  /** The running query has ended. A device that fails or is too slow counts as not off. */
  record PowerReported(boolean off) implements EvidenceEvent {}

  /** The node's devices may be asked again. It follows each {@link PowerReported}. */
  record PauseEnded(NodeName node) implements EvidenceEvent {}

  /** An agent that was started in {@code view} has cut the node's power. */
  record FencingSucceeded(NodeName node, ViewId view) implements EvidenceEvent {}

  /** A peer has answered the last {@link EvidenceEffect.AskPatience}. */
  record PatienceGranted(NodeName node) implements EvidenceEvent {}

  /** The attempt is over, with or without a new view. */
  record ExpulsionEnded() implements EvidenceEvent {}
}
