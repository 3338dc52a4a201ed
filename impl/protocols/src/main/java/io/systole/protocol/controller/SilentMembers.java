package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionPhase;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.join.JoinStage;

/**
 * Fences a member that does not vote. Corosync keeps a process in its groups for as long as it
 * exists, and one that hangs in the kernel can't be killed. No election and no round ends beside
 * it, so no scheduler can order this fencing.
 */
final class SilentMembers {
  private SilentMembers() {}

  /** Times each round of the election. */
  static void watch(StepContext step, ElectionState before) {
    ElectionState after = step.state().election();
    boolean sameRound = isVoting(before) && isVoting(after) && before.round().equals(after.round());
    if (isVoting(before) && !sameRound) {
      step.cancel(Timer.Kind.SILENCE);
      step.cancel(Timer.Kind.LAST_CALL);
    }
    if (isVoting(after) && !sameRound) {
      step.startTimer(Timer.Kind.SILENCE);
    }
  }

  /** This process may have been the one that was paused, with the votes waiting in its queue. */
  static void overdue(StepContext step) {
    step.startTimer(Timer.Kind.LAST_CALL);
  }

  /** One voter requests the fencing, and repeats it for as long as the election waits. */
  static void fence(StepContext step) {
    step.startTimer(Timer.Kind.SILENCE);
    ControllerState state = step.state();
    ImmutableSortedSet<NodeName> voters = state.election().votes().keySet();
    ImmutableSortedSet<NodeName> members = state.election().members();
    if (state.join().view().filter(View::quorate).isEmpty()
        || !state.daemons().has(Service.FENCER)
        || state.seen().number() == 0
        || 2 * voters.size() < members.size()
        || !voters.contains(step.self())) {
      return;
    }
    NodeName last = state.seen().coordinator();
    if (step.self().equals(voters.contains(last) ? last : voters.first())) {
      for (NodeName silent : Sets.difference(members, voters)) {
        CertainFencing.request(state.daemons(), silent, state.seen()).ifPresent(step::emit);
      }
    }
  }

  /** The replicas do not answer. An election shows who is silent, and leads to a new round. */
  static void synchronisationOverdue(StepContext step) {
    if (step.state().join().round().filter(r -> r.stage() == JoinStage.SYNCHRONISING).isPresent()) {
      step.stepElection(new ElectionEvent.ElectionCalled());
    } else {
      step.refuse(ControllerRefusal.TIMER_OVER);
    }
  }

  private static boolean isVoting(ElectionState state) {
    return state.phase() == ElectionPhase.VOTING;
  }
}
