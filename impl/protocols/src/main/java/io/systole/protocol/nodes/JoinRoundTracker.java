package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.kernel.Draft;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.View;
import java.util.Optional;
import java.util.Set;

/** Follows the join rounds: which peers took part, and when this node is their DC. */
final class JoinRoundTracker {

  private final NodeName self;
  private final MissingControllers missing;
  private final FencingResults results;

  JoinRoundTracker(NodeName self, MissingControllers missing, FencingResults results) {
    this.self = self;
    this.missing = missing;
    this.results = results;
  }

  void observed(Draft<NodesState, NodesEffect> draft, NodesEvent.JoinObserved join) {
    if (join.round().filter(draft.state().early()::isOf).isEmpty() || !join.fencer()) {
      results.releaseEarly(draft);
    }
    join.offer()
        .map(Epoch::number)
        .filter(epoch -> draft.state().tracker().lastMember().getOrDefault(self, 0L) < epoch)
        .ifPresent(epoch -> remember(draft, epoch, join));
    FencingResults.admitReleased(draft);
  }

  private static void remember(
      Draft<NodesState, NodesEffect> draft, long epoch, NodesEvent.JoinObserved join) {
    NodesState state = draft.state();
    ImmutableSortedSet<NodeName> admitted =
        SortedCollections.only(join.members(), node -> join.round().isEmpty() || !state.bars(node));
    draft.set(
        state.with(FlappingNodes.present(state.tracker(), admitted).members(epoch, admitted)));
  }

  void completed(Draft<NodesState, NodesEffect> draft, NodesEvent.RoundCompleted round) {
    View view = round.view();
    // Nodes confirmed off count as fenced. The confirmation may date from a time without a DC.
    for (NodeName off : Sets.difference(round.confirmedOff(), view.nodes())) {
      draft.set(draft.state().with(draft.state().tracker().fenced(off, round.epoch().number())));
    }
    missing.roundCompleted(draft, view, round.expected());
    NodeTracker tracker = draft.state().tracker();
    boolean anyToFence =
        round.expected().up().stream()
            .anyMatch(node -> !view.nodes().contains(node) && !tracker.isFenced(node));
    boolean held = !tracker.awaited().isEmpty() && !anyToFence;
    if (held) {
      draft.emit(new NodesEffect.StartHold());
    }
    DcRound dcRound =
        new DcRound(
            round.epoch(),
            view.quorate(),
            round.confirmed(),
            ImmutableSortedSet.of(),
            ImmutableSortedMap.of(),
            held);
    draft.set(draft.state().with(Optional.of(dcRound)));
    FlappingNodes.holdBack(draft, round.confirmed(), round.holdLimit());
    Set<NodeName> known =
        Sets.union(Sets.union(view.members(), round.recorded()), tracker.fencedNodes());
    draft.emit(
        new NodesEffect.RecordStandings(
            ImmutableSortedMap.copyOf(
                Maps.toMap(known, node -> standing(draft.state(), round, node)))));
  }

  private static NodeMembershipStatus standing(
      NodesState state, NodesEvent.RoundCompleted round, NodeName node) {
    boolean fenced = state.tracker().isFenced(node);
    if (round.confirmed().contains(node)) {
      return NodeMembershipStatus.MEMBER;
    }
    if (round.view().members().contains(node)) {
      return fenced && state.bars(node)
          ? NodeMembershipStatus.FENCED
          : NodeMembershipStatus.LEFT_BEHIND;
    }
    if (fenced) {
      return NodeMembershipStatus.FENCED;
    }
    if (!round.view().nodes().contains(node) || round.expected().down().contains(node)) {
      return NodeMembershipStatus.LOST;
    }
    return state.tracker().givenUp().contains(node)
        ? NodeMembershipStatus.WITHOUT_CONTROLLER
        : NodeMembershipStatus.AWAITED;
  }

  static void left(Draft<NodesState, NodesEffect> draft) {
    Optional<DcRound> dcRound = draft.state().dcRound();
    if (dcRound.isEmpty()) {
      draft.refuse(NodesRefusal.NOT_DC);
      return;
    }
    draft.set(draft.state().with(Optional.empty()));
    dcRound
        .get()
        .fencing()
        .keySet()
        .forEach(node -> draft.emit(new NodesEffect.CancelDeadline(node)));
    draft.emit(new NodesEffect.CancelHold());
    draft.emit(new NodesEffect.Resign());
  }

  /** Repeats the round, so that the overdue member reports all its operations again. */
  static void memberOverdue(Draft<NodesState, NodesEffect> draft, NodeName node) {
    draft
        .state()
        .dcRound()
        .filter(dcRound -> dcRound.members().contains(node))
        .ifPresentOrElse(
            dcRound -> draft.emit(new NodesEffect.RepeatRound(dcRound.epoch())),
            () -> draft.refuse(NodesRefusal.NOT_A_MEMBER));
  }
}
