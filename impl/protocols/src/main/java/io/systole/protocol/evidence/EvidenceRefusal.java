package io.systole.protocol.evidence;

import io.systole.kernel.Refusal;

/** The reasons for which {@link EvidenceMachine} ignores an event. */
public enum EvidenceRefusal implements Refusal {
  /** Only a node that has answered can fall silent. */
  NOT_ANSWERING,
  /** The node may have booted and joined since it was fenced. */
  STALE_VIEW,
  /** The node still sends heartbeats, although the device reported it off. */
  STILL_ANSWERING,
  /** The answer is late, so the peer's engine may no longer be waiting longer. */
  NOT_ASKED
}
