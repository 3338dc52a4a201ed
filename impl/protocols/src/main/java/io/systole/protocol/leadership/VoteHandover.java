package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Draft;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.cib.Keepers;
import java.util.Optional;

/**
 * Moves votes: a node that shuts down cleanly hands its votes to a node that stays, and gets its
 * own vote back once it has the newest CIB again. A move is stored before it is reported.
 *
 * <p>Spec: {@code Handover}. See docs/adr/0039.
 */
final class VoteHandover {

  private static final String STOPPED = "all its resources have stopped";

  private final NodeName self;
  private final NodeList nodes;
  private final VoteRules rules;

  VoteHandover(NodeName self, NodeList nodes) {
    this.self = self;
    this.nodes = nodes;
    this.rules = nodes.rules();
  }

  boolean takesPart(VoteState ledger) {
    return nodes.handsOver() || ledger.known().anyAway(rules.all());
  }

  /** Gives this node an entry in the shared votes, to show that it supports vote handover. */
  void enter(Draft<LeadershipState, LeadershipEffect> draft) {
    VoteState ledger = draft.state().ledger();
    if (takesPart(ledger) || !ledger.known().equals(Votes.NONE)) {
      put(draft, ledger.knowing(ledger.known().including(self, rules.all())));
    }
  }

  /** Merges a member's report into the known votes. Spec: {@code Handover!Received}. */
  void received(
      Draft<LeadershipState, LeadershipEffect> draft, LeadershipEvent.ReportReceived received) {
    VoteState ledger = draft.state().ledger();
    NodeName sender = received.sender();
    if (received.report().isEmpty()) {
      put(draft, ledger.withReports(SortedCollections.without(ledger.reports(), sender)));
      return;
    }
    VoteReport report = received.report().get();
    put(
        draft,
        ledger
            .knowing(report.votes())
            .withReports(SortedCollections.with(ledger.reports(), sender, report)));
    if (sender.equals(self) && report.leaving() && !report.withheld()) {
      draft.emit(new LeadershipEffect.Leave(STOPPED + ", and it has handed its vote over"));
    }
  }

  void acknowledged(
      Draft<LeadershipState, LeadershipEffect> draft, LeadershipEvent.Acknowledged round) {
    LeadershipState state = draft.state();
    Optional<Keepers> keepers = round.keepers();
    // A round without keepers has begun no term, unless a member runs an older release. Such a
    // member reports no votes, and a term may then begin without a list of keepers.
    boolean term = keepers.isPresent() || !state.ledger().hasReportsOf(round.members());
    if (keepers.isPresent() || (term && rules.isMajority(round.members()))) {
      draft.set(state.with(state.part().inStepWith(round.members())));
    }
    boolean allTookPart = term && round.members().containsAll(rules.all());
    // Votes may move only if each change needs all keepers, so remember the keepers of such a term.
    // In a cluster of two, a majority is both nodes, even if the DC lists no keepers.
    Optional<ImmutableSortedSet<NodeName>> unanimous =
        keepers
            .filter(Keepers::isUnanimous)
            .map(Keepers::nodes)
            .or(() -> Optional.of(rules.all()).filter(all -> allTookPart && all.size() == 2));
    VoteState ledger =
        state
            .ledger()
            .withTerm(
                unanimous.map(all -> new VoteState.Term(round.round(), all, keepers.isPresent())));
    put(
        draft,
        allTookPart && ledger.storage().kept().isEmpty()
            ? ledger
                .withStorage(Optional.of(Votes.NONE), false)
                .withMoves(Optional.of(ledger.known()))
            : ledger);
  }

  /** Lets this node leave, and hands its votes over if needed. Spec: {@code Handover!Leaves}. */
  void leave(Draft<LeadershipState, LeadershipEffect> draft, LeadershipEvent.LeaveOrdered ordered) {
    VoteState ledger = draft.state().ledger();
    if (ledger.leaving()) {
      return;
    }
    // A node without an entry in the votes may run an older release, which ignores handovers.
    boolean allCount = ledger.known().entries().keySet().containsAll(rules.all());
    Optional<Votes> after =
        term(ledger, ordered.offer())
            .filter(term -> allCount && term.counted())
            .map(term -> rules.handedOver(ledger.intended(), self, rest(ledger, term, ordered)))
            .filter(votes -> !votes.equals(ledger.known()));
    if (after.isPresent()) {
      put(draft, ledger.withLeaving(true).withMoves(after));
      draft.emit(new LeadershipEffect.StartHandoverTimer());
    } else {
      draft.emit(new LeadershipEffect.Leave(STOPPED));
    }
  }

  /**
   * The nodes that may receive this node's votes. Nodes that are also shutting down are left out.
   * Otherwise the last node to stop would collect the votes, and the others could not begin a term
   * without it. A cluster of two leaves no node out, since a majority needs both nodes anyway.
   */
  private ImmutableSortedSet<NodeName> rest(
      VoteState ledger, VoteState.Term term, LeadershipEvent.LeaveOrdered ordered) {
    return SortedCollections.only(
        others(ledger, term), node -> rules.all().size() == 2 || !ordered.leaving().contains(node));
  }

  private ImmutableSortedSet<NodeName> others(VoteState ledger, VoteState.Term term) {
    ImmutableSortedSet<NodeName> gone = ledger.reporting(VoteReport::leaving);
    return SortedCollections.only(
        term.keepers(), node -> !node.equals(self) && !gone.contains(node));
  }

  /** The term that began in the given round; empty unless votes may be handed over in it. */
  private static Optional<VoteState.Term> term(VoteState ledger, Optional<Epoch> offer) {
    return ledger
        .term()
        .filter(term -> offer.equals(Optional.of(term.epoch())))
        .filter(_ -> ledger.storage().kept().isPresent());
  }

  /**
   * Gives each borrowed vote back once its owner has rejoined and has the newest CIB. Writes any
   * changed votes to disk. Spec: {@code Handover!Returns}.
   */
  void settle(Draft<LeadershipState, LeadershipEffect> draft, Optional<Epoch> offer) {
    VoteState before = draft.state().ledger();
    VoteState ledger =
        term(before, offer)
            .filter(_ -> !before.leaving())
            .map(term -> rules.returned(before.intended(), self, others(before, term)))
            .filter(after -> !after.equals(before.intended()))
            .map(after -> before.withMoves(Optional.of(after)))
            .orElse(before);
    Optional<Votes> kept = ledger.storage().kept();
    boolean due =
        kept.isPresent() && (ledger.moves().isPresent() || !kept.get().equals(ledger.known()));
    if (due && !ledger.storage().busy()) {
      put(draft, ledger.withStorage(kept, true));
      draft.emit(new LeadershipEffect.StoreVotes(ledger.intended()));
    } else {
      put(draft, ledger);
    }
  }

  /** Reports a handover to the peers once it is on disk. Spec: {@code Handover!Stored}. */
  static void stored(Draft<LeadershipState, LeadershipEffect> draft, Votes stored) {
    VoteState ledger =
        draft.state().ledger().knowing(stored).withStorage(Optional.of(stored), false);
    boolean done = ledger.moves().filter(moves -> stored.merged(moves).equals(stored)).isPresent();
    put(draft, done ? ledger.withMoves(Optional.empty()) : ledger);
    if (done) {
      draft.emit(new LeadershipEffect.ReportVotes(draft.state().ledger().report()));
    }
  }

  /** Handles a failed write of the votes. A leaving node gives up; any other node retries later. */
  static void notStored(Draft<LeadershipState, LeadershipEffect> draft) {
    draft.emit(
        draft.state().ledger().leaving()
            ? leaveWithout()
            : new LeadershipEffect.StartHandoverTimer());
  }

  static void overdue(Draft<LeadershipState, LeadershipEffect> draft) {
    VoteState ledger = draft.state().ledger();
    if (ledger.leaving()) {
      draft.emit(leaveWithout());
    } else {
      put(draft, ledger.withStorage(ledger.storage().kept(), false));
    }
  }

  private static LeadershipEffect leaveWithout() {
    return new LeadershipEffect.Leave(
        STOPPED
            + "; it could not hand its vote over, so the others may refuse changes of the"
            + " configuration until it is back");
  }

  private static void put(Draft<LeadershipState, LeadershipEffect> draft, VoteState ledger) {
    draft.set(draft.state().with(ledger));
  }
}
