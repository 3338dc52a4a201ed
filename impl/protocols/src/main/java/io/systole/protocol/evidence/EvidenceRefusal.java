package io.systole.protocol.evidence;

import io.systole.kernel.Refusal;

/** The reasons for which {@link EvidenceMachine} ignores an event. */
public enum EvidenceRefusal implements Refusal {
  /** A node's heartbeats were reported to have stopped, but none were arriving before. */
  NOT_ANSWERING,
  /** A successful fencing began in an earlier view, so its target may have rejoined since. */
  STALE_VIEW,
  /** The node still sends heartbeats, although the device reported it off. */
  STILL_ANSWERING,
  /** A peer confirms that it has raised Corosync's timeout, but no such request is open. */
  NOT_ASKED
}
