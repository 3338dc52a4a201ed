package io.systole.protocol.controller;

import com.google.common.collect.Sets;
import io.systole.cib.lineage.Basis;
import io.systole.cib.lineage.Survivors;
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
import java.util.function.UnaryOperator;

/**
 * Whether this DC's rounds may begin a term of the CIB, so that changes of the configuration are
 * acknowledged.
 *
 * <p>A majority of the cluster's nodes may: any two have a node in common, which has what was
 * acknowledged. Fewer nodes need another basis ({@link Part}).
 *
 * <p>Where the engine may call a minority quorate, the DC counts votes instead of nodes. A node
 * that leaves in order hands its vote to the rest ({@link VoteHandover}).
 *
 * <p>Being quorate is enough for all else, above all for fencing, which is what decides.
 *
 * <p>Spec: {@code Survivors!Basis}, {@code HandoverNode!Keepers}.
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
    PartFacts facts = new PartFacts(step.state(), step.constants(), present);
    Optional<Mandate> mandate =
        byVotes(step, view, present).or(() -> byNodes(step, view, present, facts));
    if (mandate.isEmpty()) {
      return Mandate.none(Obstacles.of(step, view, facts));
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

  private static Optional<Mandate> byVotes(StepContext step, View view, Set<NodeName> present) {
    VoteLedger ledger = step.state().leadership().ledger();
    if (!view.quorate() || !VoteHandover.counts(step, present)) {
      return Optional.empty();
    }
    return VoteHandover.rules(step)
        .keepers(ledger.known(), present, ledger.reporting(VoteReport::withheld))
        .map(Mandate::of);
  }

  /** The replica of a node without a controller still counts, unless that node is down. */
  private static Optional<Mandate> byNodes(
      StepContext step, View view, Set<NodeName> present, PartFacts facts) {
    Optional<Mandate> majority = byReplicas(step, view, present);
    if (present.isEmpty()
        || (majority.isPresent() && VoteHandover.rules(step).isMajority(present))) {
      return majority;
    }
    Part part = facts.part();
    return part.basis()
        .filter(basis -> basis != Basis.UNFENCED || majority.isEmpty())
        .map(
            basis -> Mandate.of(new Keepers(part.nodes(), part.nodes().size(), Optional.of(basis))))
        .or(() -> majority);
  }

  private static Optional<Mandate> byReplicas(StepContext step, View view, Set<NodeName> present) {
    VoteRules rules = VoteHandover.rules(step);
    boolean votesDecide = VoteHandover.counts(step, present) && rules.all().size() != 2;
    if (votesDecide
        || !rules.isMajority(view.nodes())
        || isDeserted(view, step.state())
        || !view.quorate()) {
      return Optional.empty();
    }
    if (WriteQuorum.needed(view) >= rules.majority()) {
      return Optional.of(Mandate.OF_QUORUM);
    }
    // Lowered expected votes must not lower the number of copies.
    return Optional.of(Mandate.of(new Keepers(view.nodes(), rules.majority())))
        .filter(_ -> rules.isMajority(withReplica(view, step.state())));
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

  /** All that the acknowledgement names have the CIB of this round. */
  static void acknowledged(StepContext step, JoinMessage.JoinAck ack, Optional<Keepers> keepers) {
    JoinState join = step.state().join();
    boolean taken =
        join.phase() == MemberPhase.ACKNOWLEDGED
            && join.offer().equals(Optional.of(ack.epoch()))
            && join.view().filter(View::quorate).isPresent();
    if (taken) {
      boolean term = !VoteHandover.beganNoTerm(step, ack, keepers);
      if (keepers.isPresent() || (term && VoteHandover.rules(step).isMajority(ack.to()))) {
        remember(step, memory -> memory.inStepWith(ack.to()));
      }
      boolean all = term && ack.to().containsAll(step.constants().nodes().keySet());
      VoteHandover.acknowledged(step, ack, keepers, all);
    }
  }

  /** To be called before the join receives the view. */
  static void viewChanged(StepContext step, View view) {
    boolean arrival =
        step.state()
            .join()
            .view()
            .filter(old ->
                !old.nodes().containsAll(view.nodes())
                    || !old.members().containsAll(view.members()))
            .isPresent();
    step.set(step.state().withLeadership(step.state().leadership().seeing(view.quorate())));
    remember(step, memory -> memory.seeing(view.nodes(), arrival));
  }

  /** An administrator has confirmed that a node is off. */
  static void confirmedOff(StepContext step, NodeName node) {
    if (step.constants().nodes().containsKey(node)
        && step.state().join().view().filter(view -> !view.members().contains(node)).isPresent()) {
      remember(step, memory -> memory.confirming(node));
    }
  }

  static void replicaChanged(StepContext step, Optional<Survivors> survivors) {
    remember(step, memory -> memory.holding(survivors));
  }

  private static void remember(StepContext step, UnaryOperator<PartMemory> change) {
    LeadershipHistory history = step.state().leadership();
    step.set(step.state().withLeadership(history.with(change.apply(history.part()))));
  }

  /**
   * Begins another round if the last has no term, or one before a fencing, and that has changed.
   */
  static void beginAnew(StepContext step) {
    Optional<Epoch> round = step.state().dc().map(DcState::epoch);
    step.state()
        .leadership()
        .ordered()
        .filter(order ->
            round.equals(Optional.of(order.round())) && step.state().join().round().isPresent())
        .filter(order -> order.mandate().isProvisional() && isOutdated(step, order.mandate()))
        .ifPresent(order -> step.stepJoin(new JoinEvent.RoundWanted(order.round())));
  }

  private static boolean isOutdated(StepContext step, Mandate ordered) {
    Mandate now = mandate(step);
    if (now.leads()) {
      return !ordered.leads() || !now.basis().equals(ordered.basis());
    }
    // A member that drops out of each round would cause rounds without end.
    return now.holdsOtherChangesThan(ordered)
        && step.state()
            .dc()
            .orElseThrow()
            .members()
            .equals(step.state().join().view().orElseThrow().members());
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
        .filter(round -> round.stage() == stage && step.state().leadership().obstacle().isEmpty())
        .filter(_ ->
            !SickNodes.withoutDisk(step, join.view().orElseThrow()).isEmpty() && !mayLead(step))
        .map(JoinRound::epoch);
  }
}
