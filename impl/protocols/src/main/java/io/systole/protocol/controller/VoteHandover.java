package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.join.JoinMessage;
import java.util.Optional;
import java.util.Set;

/**
 * Moves votes: a node that leaves in order hands its votes to one that stays, and receives its own
 * back when it has the newest CIB again. A move is stored before it is reported.
 *
 * <p>Spec: {@code Handover}. See docs/adr/0039.
 */
final class VoteHandover {

  private VoteHandover() {}

  static VoteRules rules(StepContext step) {
    return new VoteRules(step.constants().nodes().keySet());
  }

  /** Whether a round of {@code present} is decided by votes. An older version reports none. */
  static boolean counts(StepContext step, Set<NodeName> present) {
    VoteLedger ledger = ledger(step);
    return ledger.reports().keySet().containsAll(present)
        || ledger.known().anyAway(rules(step).all());
  }

  /** A join message with the votes that belong to it. Older versions ignore them. */
  static ControllerMessage.JoinSaid attach(StepContext step, JoinMessage message) {
    boolean reports = message instanceof JoinMessage.JoinRequest && takesPart(step);
    Optional<Keepers> keepers =
        message instanceof JoinMessage.JoinAck ack
                && ledger(step).reports().keySet().containsAll(ack.to())
            ? step.state().leadership().keepers()
            : Optional.empty();
    return new ControllerMessage.JoinSaid(
        message, reports ? Optional.of(ledger(step).report()) : Optional.empty(), keepers);
  }

  private static boolean takesPart(StepContext step) {
    return step.constants().handsOver() || ledger(step).known().anyAway(rules(step).all());
  }

  /** A member has requested to join, or has moved votes. Spec: {@code Handover!Received}. */
  static void received(StepContext step, NodeName sender, Optional<VoteReport> report) {
    VoteLedger ledger = ledger(step);
    if (report.isEmpty()) {
      put(step, ledger.withReports(SortedCollections.without(ledger.reports(), sender)));
      return;
    }
    put(
        step,
        ledger
            .knowing(report.get().votes())
            .withReports(SortedCollections.with(ledger.reports(), sender, report.get())));
    if (sender.equals(step.self()) && report.get().leaving() && !report.get().withheld()) {
      NodeShutdown.gone(step, "all its resources have stopped, and it has handed its vote over");
    }
  }

  /** A DC that has the votes of all members names keepers for each term that it begins. */
  static boolean beganNoTerm(StepContext step, JoinMessage.JoinAck ack, Optional<Keepers> keepers) {
    return keepers.isEmpty() && ledger(step).reports().keySet().containsAll(ack.to());
  }

  /**
   * This node has the CIB of a round in a quorate view.
   *
   * @param allTookPart whether the round has begun a term with all nodes of the cluster
   */
  static void acknowledged(
      StepContext step, JoinMessage.JoinAck ack, Optional<Keepers> keepers, boolean allTookPart) {
    ImmutableSortedSet<NodeName> all = rules(step).all();

    // Both of two nodes store each change, also under a DC that counts no votes.
    Optional<ImmutableSortedSet<NodeName>> unanimous =
        keepers
            .filter(Keepers::isUnanimous)
            .map(Keepers::nodes)
            .or(() -> Optional.of(all).filter(_ -> allTookPart && all.size() == 2));
    VoteLedger ledger =
        ledger(step)
            .withTerm(
                unanimous.map(
                    nodes -> new VoteLedger.Term(ack.epoch(), nodes, keepers.isPresent())));
    put(step, ledger);
    if (allTookPart && ledger.storage().kept().isEmpty()) {
      put(step, ledger.withStorage(Optional.of(Votes.NONE), false));
      move(step, ledger.known());
    }
  }

  /**
   * Begins to hand this node's votes over, if the rest needs them. Spec: {@code Handover!Leaves}.
   *
   * @return whether the node has to wait for that before it goes
   */
  static boolean leave(StepContext step) {
    VoteLedger ledger = ledger(step);
    VoteRules rules = rules(step);
    // A node of an older version would count the votes of all others where they no longer are.
    boolean allCount = ledger.known().entries().keySet().containsAll(rules.all());
    Optional<VoteLedger.Term> term = term(step).filter(VoteLedger.Term::counted);
    if (ledger.leaving() || !allCount || term.isEmpty()) {
      return ledger.leaving();
    }
    Votes after = rules.handedOver(ledger.intended(), step.self(), rest(step, term.get()));
    if (after.equals(ledger.known())) {
      return false;
    }
    put(step, ledger.asLeaving());
    move(step, after);
    step.startTimer(Timer.Kind.HANDOVER);
    return true;
  }

  /**
   * When more than two nodes all stop, each keeps its vote, so that any majority of them can start
   * again. One of two nodes gains nothing by that.
   */
  private static ImmutableSortedSet<NodeName> rest(StepContext step, VoteLedger.Term term) {
    boolean two = rules(step).all().size() == 2;
    return ImmutableSortedSet.copyOf(
        Sets.filter(others(step, term), node -> two || !NodeShutdown.isAnnounced(step, node)));
  }

  private static Set<NodeName> others(StepContext step, VoteLedger.Term term) {
    ImmutableSortedSet<NodeName> gone = ledger(step).reporting(VoteReport::leaving);
    return Sets.filter(term.keepers(), node -> !node.equals(step.self()) && !gone.contains(node));
  }

  /** The term in which votes may move, while this node has taken part in no later round. */
  private static Optional<VoteLedger.Term> term(StepContext step) {
    VoteLedger ledger = ledger(step);
    return ledger
        .term()
        .filter(term -> step.state().join().offer().equals(Optional.of(term.epoch())))
        .filter(_ -> ledger.storage().kept().isPresent());
  }

  /** Returns votes to their owners, and stores news. Spec: {@code Handover!Returns}. */
  static void settle(StepContext step) {
    Optional<VoteLedger.Term> term = term(step);
    if (term.isPresent() && !ledger(step).leaving()) {
      Votes before = ledger(step).intended();
      Votes after = rules(step).returned(before, step.self(), others(step, term.get()));
      if (!after.equals(before)) {
        move(step, after);
      }
    }
    VoteLedger ledger = ledger(step);
    Optional<Votes> kept = ledger.storage().kept();
    boolean due =
        kept.isPresent() && (ledger.moves().isPresent() || !kept.get().equals(ledger.known()));
    if (due && !ledger.storage().busy()) {
      put(step, ledger.withStorage(kept, true));
      step.emit(new ControllerEffect.StoreVotes(ledger.intended()));
    }
  }

  /** Gives this node's own vote an entry, which shows the others that it counts votes. */
  static void enter(StepContext step) {
    if (takesPart(step) || !ledger(step).known().equals(Votes.NONE)) {
      VoteLedger ledger = ledger(step);
      put(step, ledger.knowing(ledger.known().including(step.self(), rules(step).all())));
    }
  }

  private static void move(StepContext step, Votes after) {
    put(step, ledger(step).withMoves(Optional.of(after)));
  }

  /** Spec: {@code Handover!Stored}. */
  static void stored(StepContext step, Votes stored) {
    VoteLedger ledger = ledger(step).knowing(stored).withStorage(Optional.of(stored), false);
    boolean done = ledger.moves().filter(moves -> stored.merged(moves).equals(stored)).isPresent();
    put(step, done ? ledger.withMoves(Optional.empty()) : ledger);
    if (done) {
      step.multicast(new ControllerMessage.VotesMoved(ledger(step).report()));
    }
  }

  /** The write may have reached the disk or not, so the votes that were to move stay withheld. */
  static void notStored(StepContext step) {
    if (ledger(step).leaving()) {
      leaveWithout(step);
    } else {
      step.startTimer(Timer.Kind.HANDOVER);
    }
  }

  static void overdue(StepContext step) {
    VoteLedger ledger = ledger(step);
    if (ledger.leaving()) {
      leaveWithout(step);
    } else {
      put(step, ledger.withStorage(ledger.storage().kept(), false));
    }
  }

  private static void leaveWithout(StepContext step) {
    NodeShutdown.gone(
        step,
        "all its resources have stopped; it could not hand its vote over, so the others may refuse"
            + " changes of the configuration until it is back");
  }

  private static VoteLedger ledger(StepContext step) {
    return step.state().leadership().ledger();
  }

  private static void put(StepContext step, VoteLedger ledger) {
    step.set(step.state().withLeadership(step.state().leadership().with(ledger)));
  }
}
