package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionPhase;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.join.JoinStage;
import java.util.Optional;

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
    LocalDaemons daemons = state.daemons();
    boolean mayFence =
        state.join().view().filter(View::quorate).isPresent() || daemons.ignoresQuorum();
    LastResort rule =
        new LastResort(state.election().members(), voters, mayFence, daemons.options());
    if (!voters.contains(step.self())
        || !step.self().equals(rule.requester(state.seen().coordinator()))) {
      return;
    }
    Optional<String> objection = rule.objection().or(() -> inability(state));
    for (NodeName silent : rule.silent()) {
      step.emit(
          objection.isPresent()
              ? declined(silent, objection.get())
              : FencingEffectHandler.unplanned(daemons.options(), silent, state.seen()));
    }
  }

  private static Optional<String> inability(ControllerState state) {
    if (!state.daemons().has(Service.FENCER)) {
      return Optional.of("this node's fencer does not answer");
    }
    return state.seen().number() == 0
        ? Optional.of("the cluster has never had a DC")
        : Optional.empty();
  }

  private static ControllerEffect declined(NodeName silent, String objection) {
    return new ControllerEffect.Warn(
        "no DC can be elected, because "
            + silent
            + " does not vote. It is not fenced: "
            + objection
            + ". Switch it off, or stop its engine");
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
