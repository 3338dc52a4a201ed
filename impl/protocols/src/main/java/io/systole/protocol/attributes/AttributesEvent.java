package io.systole.protocol.attributes;

import io.systole.kernel.NodeName;
import io.systole.kernel.View;

/** The inputs of an attribute manager. */
public sealed interface AttributesEvent {

  /** The engine gave a view of the group {@code attributes}. */
  record ViewChanged(View view) implements AttributesEvent {}

  /**
   * A client of this node wants a change.
   *
   * @param handle by which the client is answered, unique on this node
   * @param essential whether it is the controller's, which no limit may refuse
   */
  record ChangeRequested(long handle, AttributeEdit edit, boolean essential)
      implements AttributesEvent {

    public ChangeRequested(long handle, AttributeEdit edit) {
      this(handle, edit, false);
    }
  }

  /** The deletions are to be forgotten; see {@link Sweeps#isDue}. */
  record SweepRequested() implements AttributesEvent {}

  /** A message arrived in agreed order, maybe one's own. */
  record MessageDelivered(NodeName sender, AttributesMessage message) implements AttributesEvent {}
}
