package io.systole.protocol.attributes;

import io.systole.kernel.Refusal;

/** Why an attribute manager did not act on an event. */
public enum AttributesRefusal implements Refusal {
  /** {@link AttributesState#MAX_PENDING} changes of this node's clients wait already. */
  TOO_MANY_CHANGES,
  /** There are {@link AttributeTable#MAX_VALUES} attributes already. */
  TOO_MANY_ATTRIBUTES,
  /** The sender is not in the view. */
  NOT_A_MEMBER,
  /** A member sent its table of attributes for another view, or twice for this view. */
  STALE_SNAPSHOT,
  /** A message about dropping deleted attributes is for another view, or comes out of turn. */
  STALE_SWEEP,
  /** The change was already applied, or follows a lost change that the sender will repeat. */
  OUT_OF_TURN
}
