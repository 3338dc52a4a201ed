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
   * The sender has just joined, and asks for the data of the current view.
   *
   * @param nonce a number that differs for each request
   */
  record Hello(RingId ring, long nonce) implements RingMessage {}

  /**
   * Answers a {@code Hello} with the data of the view in which that request was delivered.
   *
   * @param to the process that asked
   * @param nonce the nonce of the request
   */
  record Status(RingId ring, MemberProcess to, long nonce, Knowledge knowledge)
      implements RingMessage {}

  /** A message with a payload for the group's users. */
  record Said(RingId ring, Element payload) implements RingMessage {}

  /**
   * The data from which all members compute the current view. A joining process asks for it.
   *
   * @param change a counter that grows with each view in this ring
   * @param present the processes that views list as members. A process that joins an existing ring
   *     is added only when its request for this data is delivered
   * @param claims for each process, the quorum state that it has reported for its node
   * @param agreed the strictest combination of those states; empty until the first report
   */
  record Knowledge(
      long change,
      ImmutableSortedSet<MemberProcess> present,
      ImmutableSortedMap<MemberProcess, QuorumState> claims,
      Optional<QuorumState> agreed) {

    static Knowledge startingAt(long change, ImmutableSortedSet<MemberProcess> present) {
      return new Knowledge(change, present, ImmutableSortedMap.of(), Optional.empty());
    }

    Knowledge withChange(long next) {
      return new Knowledge(next, present, claims, agreed);
    }

    Knowledge withPresent(ImmutableSortedSet<MemberProcess> next) {
      return new Knowledge(change, next, claims, agreed);
    }
  }
}
