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
  /** The snapshot belongs to another view, or its sender has already sent a snapshot. */
  STALE_SNAPSHOT,
  /** A {@code Sweep} or {@code Seen} is of another view, or does not fit the running sweep. */
  STALE_SWEEP,
  /** The change was already applied, or follows a lost change that the sender will repeat. */
  OUT_OF_TURN
}
