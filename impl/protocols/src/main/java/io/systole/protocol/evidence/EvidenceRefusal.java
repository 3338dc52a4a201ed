package io.systole.protocol.evidence;

import io.systole.kernel.Refusal;

/** The reasons for which {@link EvidenceMachine} ignores an event. */
public enum EvidenceRefusal implements Refusal {
  /** A node was reported as silent, but it was not known to send heartbeats. */
  NOT_ANSWERING,
  /** The fencing began in an earlier view, so the node may have booted and joined since. */
  STALE_VIEW,
  /** The node still sends heartbeats, although the device reported it off. */
  STILL_ANSWERING,
  /** The peer's agreement to wait for slow nodes came too late, and may have expired. */
  NOT_ASKED
}
