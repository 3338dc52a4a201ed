package io.systole.protocol.nodes;

import com.google.common.collect.Maps;
import io.systole.kernel.Draft;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Optional;
import java.util.function.Predicate;

/** Requests the DC's fencings: from a plan, early, or after a change of the fence devices. */
final class FencingRequests {

  private final FencingResults results;

  FencingRequests(FencingResults results) {
    this.results = results;
  }

  static void planned(Draft<NodesState, NodesEffect> draft, NodesEvent.FencingPlanned planned) {
    if (draft.state().dcRound().isEmpty()) {
      draft.refuse(NodesRefusal.NOT_DC);
      return;
    }
    DcRound dcRound = draft.state().dcRound().orElseThrow();
    NodeName target = planned.target();
    PlannedFencingInProgress task = planned.task();
    boolean underWay = dcRound.task(target, task.fences()).isPresent();
    if (task.fences() && !underWay && planned.empty()) {
      FencingResults.remoteFenced(draft, target, dcRound.epoch().number());
      draft.emit(new NodesEffect.SkipFencing(task.id()));
      return;
    }
    draft.set(
        draft
            .state()
            .withDcRound(dc -> dc.with(SortedCollections.with(dc.fencing(), target, task))));
    if (underWay) {
      return;
    }
    draft.emit(new NodesEffect.StartDeadline(target));
    if (task.fences()) {
      draft.emit(new NodesEffect.ForgetUnfencing(target));
    }
    if (!draft.state().early().isAgainst(target)) {
      ask(draft, target, task, planned.situation());
    }
  }

  /** Repeats the plan's fencing requests after the fencer has reconnected or declined a request. */
  static void repeat(
      Draft<NodesState, NodesEffect> draft, FencingContext situation, Predicate<NodeName> targets) {
    draft
        .state()
        .dcRound()
        .ifPresent(dcRound ->
            Maps.filterKeys(dcRound.fencing(), targets::test)
                .forEach((target, task) -> ask(draft, target, task, situation)));
  }

  private static void ask(
      Draft<NodesState, NodesEffect> draft,
      NodeName target,
      PlannedFencingInProgress task,
      FencingContext situation) {
    NodesState state = draft.state();
    // Skip a node that is barred from the round: the fencer already has a request to fence it.
    if (!situation.fencer() || state.bars(target)) {
      return;
    }
    if (task.fences()) {
      draft.set(state.withAdmission(old -> old.requested(target, situation.seen().number())));
    }
    boolean staysOff =
        task.action().equals("reboot")
            && FlappingNodes.mustStayOff(state.tracker(), target, situation);
    draft.emit(
        new NodesEffect.Fence(
            situation.seen(),
            target,
            staysOff ? "off" : task.action(),
            task.timeout(),
            task.delay()));
  }

  /**
   * Requests an early fencing if the first plan is certain to fence a lost node. The DC decides
   * this once per round, from its local CIB. So the DC waits until its replica has left the old
   * term, and the CIB cannot change further.
   */
  void termEnded(Draft<NodesState, NodesEffect> draft, NodesEvent.TermEnded ended) {
    Epoch round = ended.round();
    if (draft.state().early().isOf(round)) {
      draft.refuse(NodesRefusal.ALREADY_CONSIDERED);
      return;
    }
    results.releaseEarly(draft);
    NodeTracker tracker = draft.state().tracker();
    Optional<NodeName> target =
        ended
            .loss()
            .certainTarget(ended.situation().policy())
            .filter(node -> isCertain(tracker, ended, node));
    draft.set(draft.state().with(new EarlyFencing(round.number(), target, Optional.empty())));
    target.ifPresent(node -> {
      draft.set(draft.state().withAdmission(old -> old.requested(node, round.number())));
      draft.emit(new NodesEffect.FenceEarly(ended.situation().policy().unplanned(round, node)));
    });
  }

  /**
   * Whether the DC can rely on its own CIB to fence the lost node early. The CIB's term must have
   * begun in the previous round, so that no later term exists. All nodes of the view must have been
   * in that round, because a newcomer could bring a newer CIB.
   */
  private static boolean isCertain(NodeTracker tracker, NodesEvent.TermEnded ended, NodeName lost) {
    long last = ended.round().number() - 1;
    Predicate<NodeName> wasMember = node -> tracker.lastMember().getOrDefault(node, -1L) == last;
    return ended.situation().fencer()
        && ended.term() == last
        && wasMember.test(lost)
        && !tracker.isFenced(lost)
        && ended
            .situation()
            .view()
            .filter(view -> view.quorate() && view.nodes().equals(view.members()))
            .filter(view -> view.nodes().stream().allMatch(wasMember))
            .isPresent();
  }

  /** Handles a declined early fencing. The request is repeated only if a plan fences the node. */
  void declined(Draft<NodesState, NodesEffect> draft, NodesEvent.EarlyFencingDeclined declined) {
    NodeName target = declined.target();
    draft.set(draft.state().withAdmission(old -> old.answered(target, declined.epoch().number())));
    if (draft.state().early().isOf(declined.epoch())) {
      results.releaseEarly(draft);
      repeat(draft, declined.situation(), target::equals);
    }
  }

  /**
   * Retries fencings after an administrator has corrected the fence devices. The CIB can't change
   * until the lost nodes are fenced, so the new devices go straight to the fencer (ADR 40). If the
   * unchanged CIB has no device, no plan would fence, so the DC asks the fencer itself.
   */
  static void corrected(
      Draft<NodesState, NodesEffect> draft, NodesEvent.DevicesCorrected corrected) {
    FencingContext situation = corrected.situation();
    if (draft.state().dcRound().isEmpty()) {
      draft.refuse(NodesRefusal.NOT_DC);
      return;
    }
    for (NodeName node : corrected.absent()) {
      NodeTracker tracker = draft.state().tracker();
      if (situation.mayFence() && !tracker.isFenced(node)) {
        draft.set(draft.state().with(tracker.withoutFailures(node)));
        draft.emit(
            corrected.plannable() || !situation.fencer()
                ? new NodesEffect.WantPlan(
                    "a change of the fence devices waits for the fencing of " + node)
                : situation.policy().unplanned(situation.seen(), node));
      }
    }
  }
}
