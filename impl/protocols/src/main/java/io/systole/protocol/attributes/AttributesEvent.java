package io.systole.protocol.attributes;

import io.systole.kernel.NodeName;
import io.systole.kernel.View;

/** The inputs of an attribute manager. */
public sealed interface AttributesEvent {

  /** The engine reports a new view of the group {@code attributes}. */
  record ViewChanged(View view) implements AttributesEvent {}

  /**
   * A client of this node requests a change.
   *
   * @param handle identifies the request in the answer; unique on this node
   * @param essential whether the client is the controller, which may exceed the usual limits
   */
  record ChangeRequested(long handle, AttributeEdit edit, boolean essential)
      implements AttributesEvent {

    public ChangeRequested(long handle, AttributeEdit edit) {
      this(handle, edit, false);
    }
  }

  /** Asks to drop the tombstones. {@link DeletedAttributeSweeper#isDue} decides when. */
  record SweepRequested() implements AttributesEvent {}

  /** A message arrived in agreed order, possibly from this node. */
  record MessageDelivered(NodeName sender, AttributesMessage message) implements AttributesEvent {}
}
