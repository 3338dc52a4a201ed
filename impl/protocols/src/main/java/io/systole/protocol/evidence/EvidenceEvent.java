package io.systole.protocol.evidence;

import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;

/** The inputs of {@link EvidenceMachine}. */
public sealed interface EvidenceEvent {
  record ViewChanged(View view) implements EvidenceEvent {}

  record HeartbeatArrived(NodeName node) implements EvidenceEvent {}

  record SilenceNoticed(NodeName node) implements EvidenceEvent {}

  /** The power query has ended. If a device fails or is too slow, {@code off} is false. */
  record PowerReported(boolean off) implements EvidenceEvent {}

  /** The pause after a {@link PowerReported} is over; the devices may be asked again. */
  record PauseEnded(NodeName node) implements EvidenceEvent {}

  /** An agent that was started in {@code view} has cut the node's power. */
  record FencingSucceeded(NodeName node, ViewId view) implements EvidenceEvent {}

  /** A peer has raised Corosync's consensus timeout, as this fencer has requested. */
  record PatienceGranted(NodeName node) implements EvidenceEvent {}

  /** The attempt to expel nodes is over, with or without a new view. */
  record ExpulsionEnded() implements EvidenceEvent {}
}
