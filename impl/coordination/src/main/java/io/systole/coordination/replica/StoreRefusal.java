package io.systole.coordination.replica;

import io.systole.kernel.Refusal;

/** Why a replica ignores an event. */
public enum StoreRefusal implements Refusal {
  /** The event belongs to another view or store round. */
  OTHER_VIEW,
  /** The event came too early, for example a log entry whose predecessor was lost. */
  OUT_OF_TURN,
  /** The fetched copy is not newer, or is not the one chosen in this store round. */
  NOT_WANTED
}
