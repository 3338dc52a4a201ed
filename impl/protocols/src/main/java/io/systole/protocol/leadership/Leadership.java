package io.systole.protocol.leadership;

import io.systole.kernel.Draft;
import io.systole.kernel.Epoch;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import java.util.Optional;

/**
 * Decides whether a round of this DC begins a term of the CIB, and when a round has to be repeated
 * to begin a term.
 *
 * <p>Spec: {@code TermsNode}.
 */
public final class Leadership
    implements Machine<LeadershipState, LeadershipEvent, LeadershipEffect> {

  private final NodeName self;
  private final NodeList initial;

  public Leadership(NodeName self, NodeList initial) {
    this.self = self;
    this.initial = initial;
  }

  public NodeList nodes(LeadershipState state) {
    return state.listed().orElse(initial);
  }

  /**
   * The report on votes for this node's join request. Empty if the cluster does not hand votes
   * over. Older releases of Systole ignore the report.
   */
  public Optional<VoteReport> report(LeadershipState state) {
    return Optional.of(state.ledger()).filter(votes(state)::takesPart).map(VoteState::report);
  }

  @Override
  public Step<LeadershipState, LeadershipEffect> step(
      LeadershipState state, LeadershipEvent event) {
    Draft<LeadershipState, LeadershipEffect> draft = new Draft<>(state);
    VoteHandover votes = votes(state);
    switch (event) {
      case LeadershipEvent.ViewChanged changed -> viewChanged(draft, changed);
      case LeadershipEvent.NodesListed listed -> listed(draft, listed);
      case LeadershipEvent.ConfirmedOff off -> confirmedOff(draft, off);
      case LeadershipEvent.ReplicaChanged changed ->
          draft.set(state.with(state.part().holding(changed.survivors())));
      case LeadershipEvent.SourceChosen chosen -> synchronise(draft, chosen);
      case LeadershipEvent.SynchroniseFailed failed ->
          draft.set(state.withFailedIn(failed.replicas()));
      case LeadershipEvent.SynchronisationOverdue(boolean synchronising) -> {
        if (synchronising) {
          draft.emit(new LeadershipEffect.CallElection());
        } else {
          draft.refuse(LeadershipRefusal.TIMER_OVER);
        }
      }
      // A disk may fail during the copy of the CIB. The round must then fail, not wait forever.
      case LeadershipEvent.SynchronisationObserved(Epoch round, RoundFacts roundFacts) -> {
        if (lacksDisks(state, roundFacts)) {
          draft.emit(new LeadershipEffect.FailRound(round));
        }
      }
      case LeadershipEvent.RoundObserved round -> review(draft, round);
      // Too few disks work, so waiting configuration changes cannot be stored. Repeat the round:
      // the new one begins no term, so waiting clients get an answer and new changes are refused.
      case LeadershipEvent.DiskGracePassed(Epoch round, RoundFacts roundFacts) -> {
        if (lacksDisks(state, roundFacts)) {
          draft.emit(new LeadershipEffect.RepeatRound(round));
        }
      }
      case LeadershipEvent.ConfigurationWanted wanted -> configure(draft, wanted);
      case LeadershipEvent.ShutdownPlanned planned -> letGo(draft, planned);
      case LeadershipEvent.ReportReceived received -> votes.received(draft, received);
      case LeadershipEvent.Acknowledged round -> votes.acknowledged(draft, round);
      case LeadershipEvent.OfferObserved observed -> votes.settle(draft, observed.offer());
      case LeadershipEvent.LeaveOrdered ordered -> votes.leave(draft, ordered);
      case LeadershipEvent.VotesStored(Votes stored) -> VoteHandover.stored(draft, stored);
      case LeadershipEvent.VotesNotStored _ -> VoteHandover.notStored(draft);
      case LeadershipEvent.HandoverOverdue _ -> VoteHandover.overdue(draft);
    }
    return draft.step();
  }

  private void viewChanged(
      Draft<LeadershipState, LeadershipEffect> draft, LeadershipEvent.ViewChanged changed) {
    LeadershipState state = draft.state();
    View view = changed.view();
    boolean arrival =
        changed
            .before()
            .filter(old ->
                !old.nodes().containsAll(view.nodes())
                    || !old.members().containsAll(view.members()))
            .isPresent();
    draft.set(state.seeing(view.quorate()).with(state.part().seeing(view.nodes(), arrival)));
    votes(state).enter(draft);
  }

  private void listed(
      Draft<LeadershipState, LeadershipEffect> draft, LeadershipEvent.NodesListed listed) {
    NodeList old = nodes(draft.state());
    NodeList next = old.updated(listed.list(), SortedCollections.with(listed.present(), self));
    if (next.equals(old)) {
      draft.refuse(LeadershipRefusal.SAME_NODES);
      return;
    }
    draft.set(draft.state().listing(next));
    draft.emit(new LeadershipEffect.AnnounceWatchdog());
    if (!next.nodes().equals(old.nodes()) || next.minorityQuorum() != old.minorityQuorum()) {
      votes(draft.state()).enter(draft);
      draft.emit(new LeadershipEffect.RefuseRound());
    }
  }

  private void confirmedOff(
      Draft<LeadershipState, LeadershipEffect> draft, LeadershipEvent.ConfirmedOff off) {
    LeadershipState state = draft.state();
    if (nodes(state).nodes().containsKey(off.node())
        && off.view().filter(view -> !view.members().contains(off.node())).isPresent()) {
      draft.set(state.with(state.part().confirming(off.node())));
    } else {
      draft.refuse(LeadershipRefusal.NOT_ABSENT);
    }
  }

  private void synchronise(
      Draft<LeadershipState, LeadershipEffect> draft, LeadershipEvent.SourceChosen chosen) {
    if (!chosen.connected()) {
      draft.emit(new LeadershipEffect.FailRound(chosen.round()));
      return;
    }
    TermDecision decision = decision(draft.state(), chosen.roundFacts());
    draft.set(draft.state().deciding(chosen.round(), decision));
    draft.emit(
        new LeadershipEffect.Synchronise(
            chosen.round(), chosen.source(), chosen.replicas(), decision));
  }

  /** Repeats the round if new facts, such as a fencing, change the decision about a term. */
  private void review(
      Draft<LeadershipState, LeadershipEffect> draft, LeadershipEvent.RoundObserved round) {
    LeadershipState state = draft.state();
    if (!state.isProvisional(round.round())) {
      return;
    }
    TermDecision decided = state.decided().orElseThrow().decision();
    TermDecision now = decision(state, round.roundFacts());
    // Repeat a round without a term only if the obstacle to a term has changed, and every member
    // has joined. Otherwise a member that fails each join would cause endless rounds.
    boolean outdated =
        now.leads()
            ? !decided.leads() || !now.basis().equals(decided.basis())
            : now.holdsOtherChangesThan(decided)
                && round.members().equals(round.roundFacts().view().members());
    if (outdated) {
      draft.emit(new LeadershipEffect.RepeatRound(round.round()));
    }
  }

  /** Whether the DC had decided to begin a term, but failed disks now make a term impossible. */
  private boolean lacksDisks(LeadershipState state, RoundFacts roundFacts) {
    return state.obstacle().isEmpty()
        && !roundFacts.peers().withoutDisk().isEmpty()
        && !decision(state, roundFacts).leads();
  }

  private void configure(
      Draft<LeadershipState, LeadershipEffect> draft, LeadershipEvent.ConfigurationWanted wanted) {
    if (decision(draft.state(), wanted.roundFacts()).leads()) {
      draft.emit(new LeadershipEffect.ProposeConfiguration(wanted.edits()));
    } else {
      draft.refuse(LeadershipRefusal.NO_TERM);
    }
  }

  /**
   * Lets a node shut down. If votes are handed over and some node stays, only one node may leave
   * per round. A handover is safe only while every keeper must store every change, and each round
   * chooses the keepers anew. After the departure, a new plan lets the next node leave.
   */
  private void letGo(
      Draft<LeadershipState, LeadershipEffect> draft, LeadershipEvent.ShutdownPlanned planned) {
    if (nodes(draft.state()).handsOver()
        && !planned.staying().isEmpty()
        && !SortedCollections.without(planned.letGo(), planned.node()).isEmpty()) {
      draft.refuse(LeadershipRefusal.NOT_ITS_TURN);
    } else {
      draft.emit(new LeadershipEffect.LetGo(planned.node()));
    }
  }

  private TermDecision decision(LeadershipState state, RoundFacts roundFacts) {
    return new LeadershipRules(self, nodes(state), state, roundFacts).decision();
  }

  private VoteHandover votes(LeadershipState state) {
    return new VoteHandover(self, nodes(state));
  }
}
