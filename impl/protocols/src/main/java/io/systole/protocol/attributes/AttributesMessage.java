package io.systole.protocol.attributes;

import io.systole.kernel.ViewId;

/** The messages between attribute managers, in the group {@code attributes}. */
public sealed interface AttributesMessage {

  /**
   * A change that a client of the sender has requested.
   *
   * @param mark the position of the change among the sender's changes
   */
  record Change(ChangeSequenceNumber mark, AttributeEdit edit) implements AttributesMessage {}

  /**
   * The sender's table at the beginning of a view.
   *
   * @param view the view that the snapshot is for; in any other view the snapshot is refused
   */
  record Snapshot(ViewId view, AttributeTable table) implements AttributesMessage {}

  /** Asks all members to confirm the deletions that they have received so far. */
  record Sweep(ViewId view) implements AttributesMessage {}

  /** The reply to a {@code Sweep}: the sender has received all deletions before the sweep. */
  record Seen(ViewId view) implements AttributesMessage {}
}
