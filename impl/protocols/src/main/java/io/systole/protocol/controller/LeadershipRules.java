package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.cib.WriteQuorum;
import io.systole.protocol.join.HeldCib;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.JoinMessage;
import io.systole.protocol.join.JoinPhase;
import io.systole.protocol.join.JoinRound;
import io.systole.protocol.join.JoinStage;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.join.MemberPhase;
import java.util.Optional;
import java.util.Set;

/**
 * Whether this DC's rounds may begin a term of the CIB, so that changes of the configuration are
 * acknowledged.
 *
 * <p>A majority of the cluster's nodes may: any two have a node in common, which has what was
 * acknowledged. Of two nodes one may, too, but only when it stands in for the majority: it has had
 * the other fenced, and it had been in step with it before. The engine alone calls either half of
 * two nodes quorate; were that enough, both halves of a partition would begin terms, and the term
 * of the one that is about to be fenced may be the greater one. That a node was in step means that
 * it is not the loser of the time before, which came back, met the winner, and lost it again before
 * it learned what the winner had done.
 *
 * <p>Where the engine may call a minority quorate, the DC counts votes instead of nodes. A node
 * that leaves in order hands its vote to the rest ({@link VoteHandover}).
 *
 * <p>Being quorate is enough for all else, above all for fencing, which is what decides.
 *
 * <p>Spec: {@code LeadershipNode!MayLead}, {@code HandoverNode!Keepers}.
 */
public final class LeadershipRules {

  private LeadershipRules() {}

  /** Whether a round of this DC, as things stand, is for the whole cluster. */
  static boolean mayLead(StepContext step) {
    return step.state().join().round().isPresent() && mandate(step).leads();
  }

  /** The mandate of this DC's round, once the members have requested to join. */
  static Mandate mandate(StepContext step) {
    View view = step.state().join().view().orElseThrow();
    JoinRound round = step.state().join().round().orElseThrow();
    Set<NodeName> present =
        Sets.filter(
            round.phases().keySet(),
            node -> round.phase(node) != JoinPhase.NONE && round.phase(node) != JoinPhase.WELCOMED);
    Optional<Mandate> mandate = view.quorate() ? ofQuorate(step, view, present) : Optional.empty();
    if (mandate.isEmpty()) {
      return Mandate.none(Obstacles.of(step, view, present));
    }
    Set<NodeName> withoutDisk = SickNodes.withoutDisk(step, view);
    Set<NodeName> storing = Sets.difference(withReplica(view, step.state()), withoutDisk);
    boolean enough =
        mandate
            .get()
            .keepers()
            .map(keepers -> keepers.areAmong(storing))
            .orElse(storing.size() >= WriteQuorum.needed(view));
    return enough || withoutDisk.isEmpty()
        ? mandate.get()
        : Mandate.none(Obstacles.ofDisks(withoutDisk));
  }

  private static Optional<Mandate> ofQuorate(StepContext step, View view, Set<NodeName> present) {
    ControllerState state = step.state();
    VoteRules rules = VoteHandover.rules(step);
    VoteLedger ledger = state.leadership().ledger();
    boolean two = rules.all().size() == 2;
    if (VoteHandover.counts(step, present)) {
      Optional<Keepers> keepers =
          rules.keepers(ledger.known(), present, ledger.reporting(VoteReport::withheld));
      if (keepers.isPresent() || !two) {
        return keepers.map(Mandate::of);
      }
    }
    if (isMajority(rules.all(), view)) {
      return isSurvivor(step, view)
          ? Optional.of(Mandate.of(new Keepers(ImmutableSortedSet.of(step.self()), 1)))
          : Optional.of(Mandate.OF_QUORUM).filter(_ -> !isDeserted(view, state));
    }
    boolean alone =
        rules.leadsByFencing(ledger.intended(), step.self())
            && mayLeadAlone(
                state.leadership(),
                Sets.difference(rules.all(), view.nodes()).stream()
                    .allMatch(state.nodes()::isFenced),
                state.join().held().map(HeldCib::replicas));
    return Optional.of(Mandate.OF_QUORUM).filter(_ -> alone);
  }

  /**
   * Whether the other of two nodes was fenced, and only its engine is back.
   *
   * <p>Spec: {@code Handover!Mandate}.
   */
  private static boolean isSurvivor(StepContext step, View view) {
    LeadershipHistory standing = step.state().leadership();
    VoteRules rules = VoteHandover.rules(step);
    Set<NodeName> absent = Sets.difference(rules.all(), view.members());
    return rules.leadsByFencing(standing.ledger().intended(), step.self())
        && mayLeadAlone(
            standing, absent.stream().anyMatch(step.state().nodes()::isFenced), Optional.empty());
  }

  /**
   * Whether one node of two may begin a term.
   *
   * @param fenced whether the other was fenced since it was last a member
   * @param replicas the present view of the replicas
   */
  public static boolean mayLeadAlone(
      LeadershipHistory standing, boolean fenced, Optional<ViewId> replicas) {
    boolean ledHere = replicas.isPresent() && standing.ledIn().equals(replicas);
    return (standing.inStep() && fenced) || ledHere;
  }

  /**
   * Whether so many nodes have stopped their daemons, and not their engine, that too few replicas
   * are left for a term. A round that asked for one would never end, and the last node could not
   * stop.
   */
  private static boolean isDeserted(View view, ControllerState state) {
    int left = withReplica(view, state).size();
    return left < view.nodes().size() && left < WriteQuorum.needed(view);
  }

  /** The nodes whose replica runs, or is worth waiting for. */
  private static Set<NodeName> withReplica(View view, ControllerState state) {
    return Sets.filter(
        view.nodes(),
        node ->
            view.members().contains(node)
                || !(NodeStates.isExpectedDown(state.daemons().cib(), node)
                    || hasGivenUp(node, state)));
  }

  /**
   * The replica may run without its controller, so only a round that fails shows that it is gone.
   */
  private static boolean hasGivenUp(NodeName node, ControllerState state) {
    Optional<ViewId> failedIn = state.leadership().failedIn();
    return (state.nodes().givenUp().contains(node) || state.nodes().isFenced(node))
        && NodeStates.isExpectedUp(state.daemons().cib(), node)
        && failedIn.isPresent()
        && failedIn.equals(state.join().held().map(HeldCib::replicas));
  }

  /** A synchronisation of this DC has failed. */
  static void failed(StepContext step) {
    Optional<ViewId> replicas = step.state().join().held().map(HeldCib::replicas);
    step.set(step.state().withLeadership(step.state().leadership().failingIn(replicas)));
  }

  private static boolean isMajority(ImmutableSortedSet<NodeName> all, View view) {
    return 2 * Sets.intersection(all, view.nodes()).size() > all.size();
  }

  /** All that the acknowledgement names have the CIB of this round. */
  static void acknowledged(StepContext step, JoinMessage.JoinAck ack, Optional<Keepers> keepers) {
    JoinState join = step.state().join();
    boolean taken =
        join.phase() == MemberPhase.ACKNOWLEDGED
            && join.offer().equals(Optional.of(ack.epoch()))
            && join.view().filter(View::quorate).isPresent();
    if (taken) {
      boolean all =
          ack.to().containsAll(step.constants().nodes().keySet())
              && !VoteHandover.beganNoTerm(step, ack, keepers);
      step.set(step.state().withLeadership(step.state().leadership().acknowledged(all)));
      VoteHandover.acknowledged(step, ack, keepers, all);
    }
  }

  /**
   * Handles a state report of this node's CIB manager. The manager accepts configuration changes if
   * its CIB's term is the round in which it was last synchronised, which is the greatest epoch that
   * it has seen.
   */
  static void told(StepContext step, ControllerEvent.CibStateChanged told) {
    if (told.synchronised() && told.held().summary().term().equals(told.seen())) {
      step.set(
          step.state().withLeadership(step.state().leadership().leadingIn(told.held().replicas())));
    }
  }

  /**
   * Begins a round for the whole cluster if the last was for a part of it, and that has changed.
   */
  static void beginAnew(StepContext step) {
    Optional<Epoch> round =
        step.state()
            .dc()
            .map(DcState::epoch)
            .filter(epoch -> step.state().leadership().forPart().equals(Optional.of(epoch)));
    if (round.isPresent() && mayLead(step)) {
      step.stepJoin(new JoinEvent.RoundWanted(round.get()));
    }
  }

  /** A disk may fail after its promise. The round would then wait for its copy for ever. */
  static void failRoundWithoutDisks(StepContext step) {
    lackingDisks(step, JoinStage.SYNCHRONISING)
        .ifPresent(round -> step.stepJoin(new JoinEvent.SynchroniseFailed(round)));
  }

  /** A new round answers the clients whose changes wait for a disk, and refuses further ones. */
  static void endTermWithoutDisks(StepContext step) {
    lackingDisks(step, JoinStage.COMPLETE)
        .ifPresent(round -> step.stepJoin(new JoinEvent.RoundWanted(round)));
  }

  /** This DC's round, if it was ordered with a term that too few disks can store by now. */
  private static Optional<Epoch> lackingDisks(StepContext step, JoinStage stage) {
    JoinState join = step.state().join();
    return join.round()
        .filter(round -> round.stage() == stage && step.state().leadership().forPart().isEmpty())
        .filter(_ ->
            !SickNodes.withoutDisk(step, join.view().orElseThrow()).isEmpty() && !mayLead(step))
        .map(JoinRound::epoch);
  }
}
