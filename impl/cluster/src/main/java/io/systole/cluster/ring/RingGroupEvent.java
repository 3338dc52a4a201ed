package io.systole.cluster.ring;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;

/** The inputs of {@link RingGroup}. All but the local ones arrive in the same order everywhere. */
public sealed interface RingGroupEvent {

  /**
   * A process came or went.
   *
   * @param members all that are in the group now
   * @param down the nodes that went and took their processes along
   * @param turning whether a new ring is the cause; it is reported next
   */
  record MembersChanged(
      ImmutableSortedSet<GroupProcess> members, ImmutableSortedSet<NodeName> down, boolean turning)
      implements RingGroupEvent {}

  /** There is a new ring; or, first of all, this is the present one. */
  record RingChanged(Ring ring) implements RingGroupEvent {}

  /** A word of a member, this process included. */
  record Received(GroupProcess sender, RingMessage word) implements RingGroupEvent {}

  /** This node's engine reports the quorum state. */
  record QuorumHeard(RingId ring, QuorumState quorum) implements RingGroupEvent {}

  /** The user of the group wants to send a message. */
  record SendRequested(Element payload) implements RingGroupEvent {}

  /**
   * Nobody has answered for long.
   *
   * @param base as in {@link RingGroupState#base}
   */
  record AnswerOverdue(long base) implements RingGroupEvent {}
}
