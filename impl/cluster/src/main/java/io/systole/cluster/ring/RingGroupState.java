package io.systole.cluster.ring;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.ring.RingMessage.Knowledge;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The state of a process group in one process. A process that joins asks the members for the
 * current view. Each member also sends the group its node's quorum state.
 *
 * @param base the number from which views are counted if this process finds the group empty
 * @param nonce the number of this process's latest request for the current view; it only grows
 * @param turning whether the ring is changing, and the new ring is not reported yet
 * @param members the group's processes as the engine reports them
 * @param down the nodes that left since the last view
 * @param own the quorum state from this node's engine
 * @param claimed the quorum state that this process last sent to the group in this ring
 * @param told the last view reported to the listener
 * @param waiting the messages to send once there is a view of this ring
 */
public record RingGroupState(
    MemberProcess self,
    long base,
    long nonce,
    Standing standing,
    Optional<Ring> ring,
    boolean turning,
    ImmutableSortedSet<MemberProcess> members,
    ImmutableSortedSet<NodeName> down,
    Optional<RingGroupEvent.QuorumHeard> own,
    Optional<QuorumState> claimed,
    Optional<View> told,
    ImmutableList<Element> waiting) {

  /**
   * An empty group starts its view counter at a random number below this bound. The bound is half
   * of the counter's range, which leaves room to count up.
   */
  public static final long BASES = RingViews.VIEWS_A_RING / 2;

  /** How far this process has come in joining the group. */
  public sealed interface Standing {

    /** The engine has not admitted the process to the group yet. */
    record Outside() implements Standing {}

    /**
     * This process has joined, and has asked the members for the current view's number and quorum.
     *
     * @param heard whether the engine has delivered that request back to this process
     * @param since the events that followed the request; they are replayed when the answer arrives
     * @param asking the other new processes that still wait for an answer
     */
    record Asking(
        boolean heard,
        ImmutableList<RingGroupEvent> since,
        ImmutableSortedSet<MemberProcess> asking)
        implements Standing {}

    /** The process has the data from which all members compute the views. */
    record Settled(Knowledge knowledge) implements Standing {}
  }

  /**
   * Returns the state of a process that has not joined the group yet.
   *
   * @param base a random number below {@link #BASES}. If the group is empty, the views are numbered
   *     from here. This avoids the view numbers that earlier members have used in this ring
   * @param nonce a request number that no former process with this id has used
   */
  public static RingGroupState initial(MemberProcess self, long base, long nonce) {
    return new RingGroupState(
        self,
        base,
        nonce,
        new Standing.Outside(),
        Optional.empty(),
        false,
        ImmutableSortedSet.of(),
        ImmutableSortedSet.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        ImmutableList.of());
  }

  /** Whether this process has a view of the current ring. Only then can it send messages. */
  public boolean isInView() {
    return !turning
        && told.isPresent()
        && ring.isPresent()
        && RingViews.isOf(told.get().id(), ring.get().id());
  }

  RingId ringId() {
    return ring.map(Ring::id)
        .orElseThrow(() -> new IllegalStateException(self + " has not received its ring"));
  }

  Draft draft() {
    return new Draft(this);
  }

  static final class Draft {

    private final RingGroupState from;
    private long nonce;
    private Standing standing;
    private Optional<Ring> ring;
    private boolean turning;
    private ImmutableSortedSet<MemberProcess> members;
    private ImmutableSortedSet<NodeName> down;
    private Optional<RingGroupEvent.QuorumHeard> own;
    private Optional<QuorumState> claimed;
    private Optional<View> told;
    private ImmutableList<Element> waiting;

    private Draft(RingGroupState from) {
      this.from = from;
      this.nonce = from.nonce;
      this.standing = from.standing;
      this.ring = from.ring;
      this.turning = from.turning;
      this.members = from.members;
      this.down = from.down;
      this.own = from.own;
      this.claimed = from.claimed;
      this.told = from.told;
      this.waiting = from.waiting;
    }

    Draft nonce(long next) {
      this.nonce = next;
      return this;
    }

    Draft standing(Standing next) {
      this.standing = next;
      return this;
    }

    Draft settled(Knowledge knowledge) {
      return standing(new Standing.Settled(knowledge));
    }

    Draft ring(Ring next) {
      this.ring = Optional.of(next);
      return this;
    }

    Draft turning(boolean next) {
      this.turning = next;
      return this;
    }

    Draft members(ImmutableSortedSet<MemberProcess> next) {
      this.members = next;
      return this;
    }

    Draft down(ImmutableSortedSet<NodeName> next) {
      this.down = next;
      return this;
    }

    Draft own(RingGroupEvent.QuorumHeard next) {
      this.own = Optional.of(next);
      return this;
    }

    Draft claimed(Optional<QuorumState> next) {
      this.claimed = next;
      return this;
    }

    Draft told(View next) {
      this.told = Optional.of(next);
      return this;
    }

    Draft waiting(ImmutableList<Element> next) {
      this.waiting = next;
      return this;
    }

    RingGroupState build() {
      return new RingGroupState(
          from.self, from.base, nonce, standing, ring, turning, members, down, own, claimed, told,
          waiting);
    }
  }
}
