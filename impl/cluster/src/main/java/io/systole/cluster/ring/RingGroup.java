package io.systole.cluster.ring;

import com.google.common.collect.ImmutableList;
import io.systole.cluster.ring.RingGroupEffect.Multicast;
import io.systole.cluster.ring.RingGroupEffect.TellDisconnected;
import io.systole.cluster.ring.RingGroupEvent.AnswerOverdue;
import io.systole.cluster.ring.RingGroupEvent.MembersChanged;
import io.systole.cluster.ring.RingGroupEvent.QuorumHeard;
import io.systole.cluster.ring.RingGroupEvent.Received;
import io.systole.cluster.ring.RingGroupEvent.RingChanged;
import io.systole.cluster.ring.RingGroupEvent.SendRequested;
import io.systole.cluster.ring.RingGroupState.Standing.Asking;
import io.systole.cluster.ring.RingGroupState.Standing.Outside;
import io.systole.cluster.ring.RingGroupState.Standing.Settled;
import io.systole.kernel.Machine;
import io.systole.kernel.Step;
import io.systole.xml.Element;

/**
 * Computes the views of one process group. All its processes compute the same views.
 *
 * <p>The engine delivers messages, changes of processes and changes of rings in the same order
 * everywhere. But it reports the quorum at a different time on each node. So each process sends its
 * node's quorum state to the group. The first such report starts the ring's first view, so a paused
 * process delays nobody. A view has quorum only if all reports so far confirm the quorum.
 *
 * <p>The views of a ring are numbered consecutively, from the ring's sequence number times {@link
 * RingViews#VIEWS_A_RING}. The first process in an empty group adds a random offset, to avoid the
 * view numbers of earlier members.
 *
 * <p>A process that joins an existing ring asks the members for the current view number. That
 * request starts the first view that includes the newcomer. The newcomer buffers all later events
 * and replays them after the answer. So it misses no message of its first view.
 *
 * <p>A message is delivered in the ring in which it was sent, or not at all. If a sender has not
 * received its own message before the next ring's first view, no process will receive it.
 *
 * <p>If a node leaves and returns within one change of rings, an extra view reports it as gone.
 */
public final class RingGroup implements Machine<RingGroupState, RingGroupEvent, RingGroupEffect> {

  /** How many outgoing messages may be queued until the current ring has a view. */
  public static final int MAX_WAITING = 10_000;

  @Override
  public Step<RingGroupState, RingGroupEffect> step(RingGroupState state, RingGroupEvent event) {
    return switch (event) {
      case SendRequested(Element payload) -> sendRequested(state, payload);
      case QuorumHeard heard -> StepsAfterJoining.claim(state.draft().own(heard).build());
      case AnswerOverdue(long base) -> JoiningMemberSteps.answerOverdue(state, base);
      case MembersChanged _, RingChanged _, Received _ -> ordered(state, event);
    };
  }

  private static Step<RingGroupState, RingGroupEffect> ordered(
      RingGroupState state, RingGroupEvent event) {
    return switch (state.standing()) {
      case Outside _ -> JoiningMemberSteps.outside(state, event);
      case Asking asking -> JoiningMemberSteps.asking(state, asking, event);
      case Settled settled -> StepsAfterJoining.handle(state, settled.knowledge(), event);
    };
  }

  private static Step<RingGroupState, RingGroupEffect> sendRequested(
      RingGroupState state, Element payload) {
    if (state.isInView()) {
      return Step.to(state, new Multicast(new RingMessage.Said(state.ringId(), payload)));
    }
    if (state.waiting().size() >= MAX_WAITING) {
      // The queue is full. Drop it and report a disconnection, so the caller notices the loss.
      return Step.to(
          state.draft().waiting(ImmutableList.of()).build(),
          new TellDisconnected("more than " + MAX_WAITING + " messages wait for a view"));
    }
    return Step.to(
        state
            .draft()
            .waiting(
                ImmutableList.<Element>builderWithExpectedSize(state.waiting().size() + 1)
                    .addAll(state.waiting())
                    .add(payload)
                    .build())
            .build());
  }
}
