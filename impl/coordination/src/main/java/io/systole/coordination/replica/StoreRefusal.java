package io.systole.coordination.replica;

import io.systole.kernel.Refusal;

/** Why a replica ignores an event. */
public enum StoreRefusal implements Refusal {
  /** The event belongs to another view or round. */
  OTHER_VIEW,
  /** Something before it was lost, so the round is about to end. */
  OUT_OF_TURN,
  /** The fetched copy is not newer, or the round begins with another one. */
  NOT_WANTED
}
