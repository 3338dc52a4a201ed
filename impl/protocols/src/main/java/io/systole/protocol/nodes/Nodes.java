package io.systole.protocol.nodes;

import io.systole.kernel.Draft;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;

/**
 * Tracks the state of each peer of a controller. Only this machine requests a fencing, and decides
 * whether a fencing counts.
 *
 * <p>Spec: {@code NodesNode}.
 */
public final class Nodes implements Machine<NodesState, NodesEvent, NodesEffect> {

  private final JoinRoundTracker rounds;
  private final MissingControllers missing;
  private final FencingResults results;
  private final FencingRequests requests;
  private final SilentMembers silent;

  public Nodes(NodeName self) {
    missing = new MissingControllers(self);
    results = new FencingResults(self);
    rounds = new JoinRoundTracker(self, missing, results);
    requests = new FencingRequests(results);
    silent = new SilentMembers(self);
  }

  @Override
  public Step<NodesState, NodesEffect> step(NodesState state, NodesEvent event) {
    Draft<NodesState, NodesEffect> draft = new Draft<>(state);
    switch (event) {
      case NodesEvent.ViewChanged changed -> missing.viewChanged(draft, changed);
      // Reset the tracker: a fenced node may have returned in a round that this controller missed.
      case NodesEvent.GroupsReentered _ -> draft.set(state.with(NodeTracker.NONE));
      case NodesEvent.EpochOpened opened ->
          draft.set(state.withAdmission(old -> old.opened(opened.peers())));
      case NodesEvent.JoinObserved join -> rounds.observed(draft, join);
      case NodesEvent.JoinConfirmed(NodeName node) -> MissingControllers.forget(draft, node);
      case NodesEvent.RoundCompleted completed -> rounds.completed(draft, completed);
      case NodesEvent.SteppedDown _ -> JoinRoundTracker.left(draft);
      case NodesEvent.HoldPassed _ -> MissingControllers.holdPassed(draft);
      case NodesEvent.ReturnLimitPassed(NodeName node) -> MissingControllers.giveUp(draft, node);
      case NodesEvent.MemberOverdue(NodeName node) -> JoinRoundTracker.memberOverdue(draft, node);
      case NodesEvent.FaultsObserved faults -> SickNodes.observed(draft, faults);
      case NodesEvent.FencingPlanned planned -> FencingRequests.planned(draft, planned);
      case NodesEvent.TermEnded ended -> requests.termEnded(draft, ended);
      case NodesEvent.LastCallPassed call -> silent.lastCall(draft, call);
      case NodesEvent.DevicesCorrected corrected -> FencingRequests.corrected(draft, corrected);
      case NodesEvent.VotingChanged changed -> SilentMembers.votingChanged(draft, changed);
      // Wait briefly before fencing members that have not voted. If this process was paused, their
      // votes may still be in its message queue.
      case NodesEvent.SilencePassed _ -> draft.emit(new NodesEffect.StartLastCall());
      case NodesEvent.PlanStarted _ -> results.releaseEarly(draft);
      case NodesEvent.FencerConnected(FencingContext situation) ->
          FencingRequests.repeat(draft, situation, _ -> true);
      case NodesEvent.FencerLost _ ->
          draft.set(state.withAdmission(old -> old.abandoned(old.awaited().keySet())));
      case NodesEvent.FencingOverdue(NodeName target) -> FencingResults.overdue(draft, target);
      case NodesEvent.EarlyFencingDeclined declined -> requests.declined(draft, declined);
      case NodesEvent.FenceEnded ended -> results.ended(draft, ended);
      case NodesEvent.PeerFenced fenced -> FencingResults.peerFenced(draft, fenced);
      case NodesEvent.FencingsCounted counted -> FlappingNodes.counted(draft, counted);
    }
    return draft.step();
  }
}
