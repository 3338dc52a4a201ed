package io.systole.cluster.ring;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The messages between the processes of a group. Each is valid only in the ring in which it was
 * sent.
 */
public sealed interface RingMessage {

  RingId ring();

  /** The quorum as the sender's node sees it. */
  record Claim(RingId ring, QuorumState quorum) implements RingMessage {}

  /**
   * The sender has just come and asks what it missed.
   *
   * @param nonce different each time
   */
  record Hello(RingId ring, long nonce) implements RingMessage {}

  /**
   * The answer: the group's state when the question was delivered.
   *
   * @param to who asked
   * @param nonce of the question
   */
  record Status(RingId ring, GroupProcess to, long nonce, Knowledge knowledge)
      implements RingMessage {}

  /** For the group's users. */
  record Said(RingId ring, Element payload) implements RingMessage {}

  /**
   * The state that all synchronised processes of the group share.
   *
   * @param change how many views the ring has seen
   * @param present the members of the last view: those that were there when the ring began, and
   *     those whose question was delivered since
   * @param claims of the quorum, by process
   * @param agreed what follows from the claims, once there was one
   */
  record Knowledge(
      long change,
      ImmutableSortedSet<GroupProcess> present,
      ImmutableSortedMap<GroupProcess, QuorumState> claims,
      Optional<QuorumState> agreed) {

    static Knowledge startingAt(long change, ImmutableSortedSet<GroupProcess> present) {
      return new Knowledge(change, present, ImmutableSortedMap.of(), Optional.empty());
    }

    Knowledge withChange(long next) {
      return new Knowledge(next, present, claims, agreed);
    }

    Knowledge withPresent(ImmutableSortedSet<GroupProcess> next) {
      return new Knowledge(change, next, claims, agreed);
    }
  }
}
