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
   * All attributes that the sender knows at the beginning of a view.
   *
   * @param view the view that has begun; the message is refused if it arrives in another view
   */
  record Snapshot(ViewId view, AttributeTable table) implements AttributesMessage {}

  /** Asks all members to drop their current tombstones. Each member answers with {@code Seen}. */
  record Sweep(ViewId view) implements AttributesMessage {}

  /** Confirms a {@code Sweep}: the sender has applied all deletions that preceded the sweep. */
  record Seen(ViewId view) implements AttributesMessage {}
}
