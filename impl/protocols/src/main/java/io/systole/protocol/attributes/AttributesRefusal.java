package io.systole.protocol.attributes;

import io.systole.kernel.Refusal;

/** Why an attribute manager did not act on an event. */
public enum AttributesRefusal implements Refusal {
  /** Too many changes of this node are pending; see {@link AttributesState#MAX_PENDING}. */
  TOO_MANY_CHANGES,
  /** There are {@link AttributeTable#MAX_VALUES} attributes already. */
  TOO_MANY_ATTRIBUTES,
  /** The sender is not in the view. */
  NOT_A_MEMBER,
  /** A member sent its table of attributes for another view, or twice for this view. */
  STALE_SNAPSHOT,
  /** A {@code Sweep} or {@code Seen} message is for another view, or is not expected now. */
  STALE_SWEEP,
  /** The change is a duplicate, or an earlier change is missing and will be sent again. */
  OUT_OF_TURN
}
