package io.systole.coordination.replica;

import io.systole.kernel.Refusal;

/** Why a replica ignores an event. */
public enum StoreRefusal implements Refusal {
  /** The event belongs to another view or round. */
  OTHER_VIEW,
  /** The event is out of sequence: an earlier message was lost, so the round is about to end. */
  OUT_OF_TURN,
  /** The fetched copy is not newer, or the current round begins with a different copy. */
  NOT_WANTED
}
