package io.systole.protocol.evidence;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.evidence.EvidenceState.Attempt;
import io.systole.protocol.evidence.EvidenceState.Query;
import io.systole.protocol.evidence.EvidenceState.Status;
import java.util.Optional;

/**
 * Decides when to ask fence devices whether a silent node has power. Also decides when the engine
 * expels a powered-off node from the view. It never counts a node as fenced. (Spec: {@code
 * EvidenceNode}.)
 */
public final class EvidenceMachine
    implements Machine<EvidenceState, EvidenceEvent, EvidenceEffect> {
  @Override
  public Step<EvidenceState, EvidenceEffect> step(EvidenceState state, EvidenceEvent event) {
    return switch (event) {
      case EvidenceEvent.ViewChanged(View view) -> settle(state.in(view).outdating(_ -> true));
      case EvidenceEvent.HeartbeatArrived(NodeName node) ->
          settle(state.marking(node::equals, Status.ANSWERING).outdating(node::equals));
      case EvidenceEvent.SilenceNoticed(NodeName node) ->
          state.is(node, Status.ANSWERING)
              ? settle(state.marking(node::equals, Status.SILENT))
              : Step.refuse(state, EvidenceRefusal.NOT_ANSWERING);
      case EvidenceEvent.PowerReported(boolean off) -> powerReported(state, off);
      case EvidenceEvent.PauseEnded(NodeName node) ->
          settle(state.withResting(Sets.difference(state.resting(), ImmutableSortedSet.of(node))));
      case EvidenceEvent.FencingSucceeded fencing -> fencingSucceeded(state, fencing);
      case EvidenceEvent.PatienceGranted(NodeName node) ->
          state.attempt() == Attempt.ASKING
              ? settle(state.withPatient(node))
              : Step.refuse(state, EvidenceRefusal.NOT_ASKED);
      case EvidenceEvent.ExpulsionEnded() ->
          settle(
              state
                  .withAttempt(Attempt.NONE)
                  .marking(state.with(Status.OFF)::contains, Status.SILENT));
    };
  }

  private static Step<EvidenceState, EvidenceEffect> powerReported(
      EvidenceState state, boolean off) {
    Query query = state.query().orElseThrow();
    EvidenceState next =
        state
            .withQuery(Optional.empty())
            .withResting(Sets.union(state.resting(), ImmutableSortedSet.of(query.node())));
    return settle(off && query.counts() ? next.marking(query.node()::equals, Status.OFF) : next);
  }

  private static Step<EvidenceState, EvidenceEffect> fencingSucceeded(
      EvidenceState state, EvidenceEvent.FencingSucceeded fencing) {
    if (!state.view().equals(Optional.of(fencing.view()))) {
      return Step.refuse(state, EvidenceRefusal.STALE_VIEW);
    }
    if (state.is(fencing.node(), Status.ANSWERING)) {
      return Step.refuse(state, EvidenceRefusal.STILL_ANSWERING);
    }
    return settle(state.marking(fencing.node()::equals, Status.OFF));
  }

  /**
   * Asks whether a silent node has power, or takes the next step to expel powered-off nodes. Does
   * nothing if a peer with a lesser name sends heartbeats, because that peer is responsible.
   */
  private static Step<EvidenceState, EvidenceEffect> settle(EvidenceState state) {
    ImmutableSortedSet<NodeName> answering = state.with(Status.ANSWERING);
    if (!answering.headSet(state.self()).isEmpty()) {
      return Step.to(state);
    }
    Optional<NodeName> due =
        Sets.difference(state.with(Status.SILENT), state.resting()).stream().findFirst();
    if (state.query().isEmpty() && due.isPresent()) {
      return Step.to(
          state.withQuery(Optional.of(new Query(due.get(), true))),
          new EvidenceEffect.AskPower(due.get()));
    }
    ImmutableSortedSet<NodeName> off = state.with(Status.OFF);
    boolean othersAnswer = answering.size() + off.size() == state.peers().size();
    return state.attempt() != Attempt.ENDING && !off.isEmpty() && othersAnswer
        ? attempt(state)
        : Step.to(state);
  }

  private static Step<EvidenceState, EvidenceEffect> attempt(EvidenceState state) {
    if (state.patient().containsAll(state.with(Status.ANSWERING))) {
      return Step.to(
          state.withAttempt(Attempt.ENDING), new EvidenceEffect.Expel(state.with(Status.OFF)));
    }
    return state.attempt() == Attempt.NONE
        ? Step.to(state.withAttempt(Attempt.ASKING), new EvidenceEffect.AskPatience())
        : Step.to(state);
  }
}
