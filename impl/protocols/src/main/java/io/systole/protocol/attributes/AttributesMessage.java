package io.systole.protocol.attributes;

import io.systole.kernel.ViewId;

/** The messages between attribute managers, in the group {@code attributes}. */
public sealed interface AttributesMessage {

  /**
   * The sender's client wants a change.
   *
   * @param mark which of the sender's changes it is
   */
  record Change(ChangeMark mark, AttributeEdit edit) implements AttributesMessage {}

  /**
   * The sender's table at the beginning of a view.
   *
   * @param view the one that is meant: a late snapshot for another view is none for this one
   */
  record Snapshot(ViewId view, AttributeTable table) implements AttributesMessage {}

  /** All members are to confirm the deletions that they have received so far. */
  record Sweep(ViewId view) implements AttributesMessage {}

  /** The sender has received the sweep, and so all deletions before it. */
  record Seen(ViewId view) implements AttributesMessage {}
}
