package io.systole.cluster.ring;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;

/**
 * The inputs of {@link RingGroup}. Messages and changes of the members or the ring arrive in the
 * same order on all nodes. The other events are local.
 */
public sealed interface RingGroupEvent {

  /**
   * A process joined or left the group.
   *
   * @param members all processes that are in the group now
   * @param down the nodes whose loss removed processes from the group
   * @param turning whether a change of the ring caused this event; the new ring is reported next
   */
  record MembersChanged(
      ImmutableSortedSet<MemberProcess> members, ImmutableSortedSet<NodeName> down, boolean turning)
      implements RingGroupEvent {}

  /** A new ring has formed. The first such event reports the ring that already exists. */
  record RingChanged(Ring ring) implements RingGroupEvent {}

  /** A message arrived from a member, which may be this process. */
  record Received(MemberProcess sender, RingMessage word) implements RingGroupEvent {}

  /** This node's engine reports the quorum state. */
  record QuorumHeard(RingId ring, QuorumState quorum) implements RingGroupEvent {}

  /** The user of the group wants to send a message. */
  record SendRequested(Element payload) implements RingGroupEvent {}

  /**
   * This process has joined and asked the members for the current view, but got no answer in time.
   * If all earlier members have left, the process must number the views itself.
   *
   * @param base a random start for that numbering, to avoid the numbers of earlier views
   */
  record AnswerOverdue(long base) implements RingGroupEvent {}
}
