package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Draft;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Optional;

/**
 * Handles the results of fencings. A success is ignored if the target may have been a member since
 * the fencing was requested.
 */
final class FencingResults {

  private final NodeName self;

  FencingResults(NodeName self) {
    this.self = self;
  }

  /** Handles a fencing's result. An early fencing's result is put aside until a plan starts. */
  void ended(Draft<NodesState, NodesEffect> draft, NodesEvent.FenceEnded ended) {
    EarlyFencing early = draft.state().early();
    if (early.isAgainst(ended.target()) && early.isOf(ended.epoch())) {
      draft.set(
          draft.state().with(new EarlyFencing(early.epoch(), early.target(), Optional.of(ended))));
    } else {
      take(draft, ended);
    }
  }

  /** Stops holding back the early fencing's result, and handles the result if it has arrived. */
  void releaseEarly(Draft<NodesState, NodesEffect> draft) {
    EarlyFencing early = draft.state().early();
    if (early.target().isPresent()) {
      draft.set(draft.state().with(EarlyFencing.none(early.epoch())));
      early.result().ifPresent(ended -> take(draft, ended));
    }
  }

  private void take(Draft<NodesState, NodesEffect> draft, NodesEvent.FenceEnded ended) {
    NodeName target = ended.target();
    long asOf = ended.epoch().number();
    boolean fences = PlannedFencingInProgress.fences(ended.action());
    if (fences) {
      draft.set(draft.state().withAdmission(old -> old.answered(target, asOf)));
    }
    if (!ended.succeeded()) {
      failed(draft, ended);
    } else if (!fences) {
      ownTask(draft.state(), ended)
          .ifPresent(task -> {
            draft.emit(new NodesEffect.RecordUnfenced(target, task.digests(), ended.nowSeconds()));
            conclude(draft, target, task, /* succeeded= */ true);
          });
    } else if (draft.state().tracker().counts(target, asOf)) {
      record(draft, target, asOf, ended.remote());
      admitReleased(draft);
      draft.emit(new NodesEffect.ReviewTerm());
      // An earlier DC's fencing of a cluster node is as good as this DC's own.
      NodesState state = draft.state();
      succeed(
          draft, target, state.isDown(target) ? fencingOf(state, target) : ownTask(state, ended));
    } else {
      draft.set(draft.state().withAdmission(old -> old.overtakenBy(target)));
    }
  }

  private void failed(Draft<NodesState, NodesEffect> draft, NodesEvent.FenceEnded ended) {
    NodeName target = ended.target();
    NodesState state = draft.state();
    if (!state.isDown(target)) {
      draft.set(state.with(state.tracker().fencingFailed(target)));
      if (target.equals(self) && state.dcRound().filter(dc -> !dc.quorate()).isPresent()) {
        draft.emit(new NodesEffect.StopSelf());
        return;
      }
    }
    ownTask(state, ended).ifPresent(task -> conclude(draft, target, task, /* succeeded= */ false));
  }

  static void peerFenced(Draft<NodesState, NodesEffect> draft, NodesEvent.PeerFenced fenced) {
    NodesState state = draft.state();
    NodeName target = fenced.target();
    Optional<PlannedFencingInProgress> task = fencingOf(state, target);
    // Ignore a fencing that this controller requested, because FenceEnded handles it. Handling it
    // twice could mark a remote node as fenced after the node has reconnected.
    boolean requested = task.isPresent() || state.early().isAgainst(target) || fenced.remote();
    if ((fenced.own() && requested) || state.isDown(target)) {
      draft.refuse(NodesRefusal.ALREADY_AWAITED);
      return;
    }
    // Without an epoch the fencing may be old, so accept it only if the target is not back.
    Optional<Long> asOf =
        fenced
            .asOf()
            .or(() -> state.dcRound().filter(_ -> !fenced.reachable()).map(DcRound::epoch))
            .map(Epoch::number)
            .filter(epoch -> state.tracker().counts(target, epoch));
    if (asOf.isEmpty()) {
      draft.refuse(NodesRefusal.STALE_FENCING);
      return;
    }
    record(draft, target, asOf.get(), fenced.remote());
    // The target is off, so this DC's own fencing of the target has succeeded too.
    succeed(draft, target, task);
  }

  /** The fencer has not answered in time. The next plan requests the fencing again. */
  static void overdue(Draft<NodesState, NodesEffect> draft, NodeName target) {
    forget(draft, target);
    draft.set(draft.state().withAdmission(old -> old.abandoned(ImmutableList.of(target))));
    draft.emit(new NodesEffect.RetryPlan("the fencing of " + target + " did not end in time"));
  }

  /**
   * Calls an election once the fencing of a barred node has ended, so that the node can rejoin. The
   * view may still list the node although it was just reset. An election, unlike a mere new round,
   * waits until the node either votes or leaves the view.
   */
  static void admitReleased(Draft<NodesState, NodesEffect> draft) {
    NodesState state = draft.state();
    if (state.dcRound().isPresent() && state.tracker().admission().anyReleased()) {
      JoinRoundTracker.left(draft);
      draft.emit(new NodesEffect.CallElection());
    }
  }

  /**
   * Records a fencing both in the CIB and in memory, because the next round may begin before the
   * CIB has the record.
   */
  private static void record(
      Draft<NodesState, NodesEffect> draft, NodeName node, long asOf, boolean remote) {
    if (remote) {
      remoteFenced(draft, node, asOf);
      return;
    }
    draft.set(draft.state().with(draft.state().tracker().fenced(node, asOf)));
    MissingControllers.fenced(draft, node);
    if (draft.state().dcRound().isPresent()) {
      draft.set(draft.state().withDcRound(dcRound -> dcRound.down(node)));
      draft.emit(new NodesEffect.RecordFenced(node));
    }
  }

  /**
   * Records that a remote node was fenced, unless a new round has begun since the request. Remote
   * nodes reconnect without a round, so a later DC cannot know whether the node is back.
   */
  static void remoteFenced(Draft<NodesState, NodesEffect> draft, NodeName node, long asOf) {
    NodesState state = draft.state();
    if (state.dcRound().filter(dcRound -> dcRound.epoch().number() == asOf).isPresent()) {
      draft.set(state.with(state.tracker().withoutFailures(node)));
      draft.emit(new NodesEffect.RecordRemoteFenced(node));
    }
  }

  private static void succeed(
      Draft<NodesState, NodesEffect> draft,
      NodeName target,
      Optional<PlannedFencingInProgress> task) {
    task.ifPresentOrElse(
        planned -> conclude(draft, target, planned, /* succeeded= */ true),
        () -> draft.emit(new NodesEffect.WantPlan(target + " was fenced")));
  }

  /** Ends a fencing task. A failed fencing is retried without limit, after growing pauses. */
  private static void conclude(
      Draft<NodesState, NodesEffect> draft,
      NodeName target,
      PlannedFencingInProgress task,
      boolean succeeded) {
    forget(draft, target);
    draft.emit(new NodesEffect.EndFencing(target, task, succeeded));
    if (!succeeded) {
      int failures =
          draft.state().tracker().fencingFailures().values().stream().reduce(1, Math::max);
      draft.emit(new NodesEffect.StartRetry(failures));
    }
  }

  private static void forget(Draft<NodesState, NodesEffect> draft, NodeName target) {
    draft.set(
        draft.state().withDcRound(dc -> dc.with(SortedCollections.without(dc.fencing(), target))));
    draft.emit(new NodesEffect.CancelDeadline(target));
  }

  private static Optional<PlannedFencingInProgress> fencingOf(NodesState state, NodeName target) {
    return state.dcRound().flatMap(dcRound -> dcRound.task(target, /* fences= */ true));
  }

  /** The planned task that {@code ended} answers; empty if an earlier round made the request. */
  private static Optional<PlannedFencingInProgress> ownTask(
      NodesState state, NodesEvent.FenceEnded ended) {
    return state
        .dcRound()
        .filter(dcRound -> dcRound.epoch().equals(ended.epoch()))
        .flatMap(dcRound ->
            dcRound.task(ended.target(), PlannedFencingInProgress.fences(ended.action())));
  }
}
