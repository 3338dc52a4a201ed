package io.systole.coordination.replica;

import io.systole.kernel.Refusal;

/** Why a replica ignores an event. */
public enum StoreRefusal implements Refusal {
  /** The message belongs to another view. */
  OTHER_VIEW,
  /** Something before it was lost, so the view is about to end. */
  OUT_OF_TURN
}
