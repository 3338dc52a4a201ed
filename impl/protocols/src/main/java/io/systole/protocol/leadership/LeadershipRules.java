package io.systole.protocol.leadership;

import com.google.common.collect.Sets;
import io.systole.cib.lineage.Basis;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.cib.WriteQuorum;
import java.util.Optional;
import java.util.Set;

/**
 * Whether a round of this DC may begin a term of the CIB, so that changes of the configuration are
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
final class LeadershipRules {

  private final NodeName self;
  private final VoteRules rules;
  private final LeadershipState state;
  private final RoundFacts roundFacts;
  private final View view;
  private final PartFacts facts;

  LeadershipRules(NodeName self, NodeList nodes, LeadershipState state, RoundFacts roundFacts) {
    this.self = self;
    this.rules = nodes.rules();
    this.state = state;
    this.roundFacts = roundFacts;
    this.view = roundFacts.view();
    this.facts = new PartFacts(nodes, state, roundFacts);
  }

  /** Decides whether the round begins a term, once the members have requested to join. */
  TermDecision decision() {
    Optional<TermDecision> decision = byVotes().or(this::byNodes);
    if (decision.isEmpty()) {
      NodeName holder = state.ledger().intended().holder(self, rules.all());
      return TermDecision.none(new Obstacles(self, holder, roundFacts, rules.all()).of(facts));
    }
    Set<NodeName> withoutDisk = roundFacts.peers().withoutDisk();
    Set<NodeName> storing = Sets.difference(withReplica(), withoutDisk);
    boolean enough =
        decision
            .get()
            .keepers()
            .map(keepers -> keepers.areAmong(storing))
            .orElse(storing.size() >= WriteQuorum.needed(view));
    return enough || withoutDisk.isEmpty()
        ? decision.get()
        : TermDecision.none(Obstacles.ofDisks(withoutDisk));
  }

  private Optional<TermDecision> byVotes() {
    VoteLedger ledger = state.ledger();
    if (!view.quorate() || !countsVotes()) {
      return Optional.empty();
    }
    return rules
        .keepers(ledger.known(), roundFacts.present(), ledger.reporting(VoteReport::withheld))
        .map(TermDecision::of);
  }

  /** An older version reports no votes. */
  private boolean countsVotes() {
    return state.ledger().hasReportsOf(roundFacts.present())
        || state.ledger().known().anyAway(rules.all());
  }

  /** The replica of a node without a controller still counts, unless that node is down. */
  private Optional<TermDecision> byNodes() {
    Optional<TermDecision> majority = byReplicas();
    if (roundFacts.present().isEmpty()
        || (majority.isPresent() && rules.isMajority(roundFacts.present()))) {
      return majority;
    }
    Part part = facts.part();
    return part.basis()
        .filter(basis -> basis != Basis.UNFENCED || majority.isEmpty())
        .map(basis ->
            TermDecision.of(new Keepers(part.nodes(), part.nodes().size(), Optional.of(basis))))
        .or(() -> majority);
  }

  private Optional<TermDecision> byReplicas() {
    boolean votesDecide = countsVotes() && rules.all().size() != 2;
    if (votesDecide || !rules.isMajority(view.nodes()) || isDeserted() || !view.quorate()) {
      return Optional.empty();
    }
    if (WriteQuorum.needed(view) >= rules.majority()) {
      return Optional.of(TermDecision.OF_QUORUM);
    }
    // Lowered expected votes must not lower the number of copies.
    return Optional.of(TermDecision.of(new Keepers(view.nodes(), rules.majority())))
        .filter(_ -> rules.isMajority(withReplica()));
  }

  /**
   * Whether so many nodes have stopped their daemons, and not their engine, that too few replicas
   * are left for a term. A round that asked for one would never end, and the last node could not
   * stop.
   */
  private boolean isDeserted() {
    int left = withReplica().size();
    return left < view.nodes().size() && left < WriteQuorum.needed(view);
  }

  /** The nodes whose replica runs, or is worth waiting for. */
  private Set<NodeName> withReplica() {
    return Sets.filter(
        view.nodes(),
        node ->
            view.members().contains(node)
                || !(roundFacts.peers().expectedDown().contains(node) || hasGivenUp(node)));
  }

  /**
   * The replica may run without its controller, so only a round that fails shows that it is gone.
   */
  private boolean hasGivenUp(NodeName node) {
    RoundFacts.Peers peers = roundFacts.peers();
    return (peers.givenUp().contains(node) || peers.fenced().contains(node))
        && peers.expectedUp().contains(node)
        && state.failedIn().isPresent()
        && state.failedIn().equals(roundFacts.replicas());
  }
}
