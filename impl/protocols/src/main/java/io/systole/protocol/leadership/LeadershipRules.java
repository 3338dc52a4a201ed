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
 * Decides whether a round of this DC may begin a term of the CIB, so that changes of the
 * configuration are acknowledged.
 *
 * <p>A majority of the cluster's nodes may begin a term: any two majorities share a node, which has
 * all acknowledged changes. Fewer nodes may do so only in special cases, for example as one half
 * that has fenced the other ({@link Part}).
 *
 * <p>Where the engine may give quorum to a minority, the DC counts votes instead of nodes. A node
 * that shuts down cleanly hands its vote to the remaining nodes ({@link VoteHandover}).
 *
 * <p>All other work needs only quorum. That includes fencing, by which one partition survives.
 *
 * <p>Spec: {@code Survivors!Basis}, {@code HandoverNode!Keepers}.
 */
final class LeadershipRules {

  private final NodeName self;
  private final VoteRules rules;
  private final LeadershipState state;
  private final RoundFacts roundFacts;
  private final View view;
  private final MinorityPartitionAnalyzer facts;

  LeadershipRules(NodeName self, NodeList nodes, LeadershipState state, RoundFacts roundFacts) {
    this.self = self;
    this.rules = nodes.rules();
    this.state = state;
    this.roundFacts = roundFacts;
    this.view = roundFacts.view();
    this.facts = new MinorityPartitionAnalyzer(nodes, state, roundFacts);
  }

  TermDecision decision() {
    Optional<TermDecision> decision = byVotes().or(this::byNodes);
    if (decision.isEmpty()) {
      NodeName holder = state.ledger().intended().holder(self, rules.all());
      return TermDecision.none(
          new TermRefusalExplainer(self, holder, roundFacts, rules.all()).of(facts));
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
        : TermDecision.none(TermRefusalExplainer.ofDisks(withoutDisk));
  }

  private Optional<TermDecision> byVotes() {
    VoteState ledger = state.ledger();
    if (!view.quorate() || !countsVotes()) {
      return Optional.empty();
    }
    return rules
        .keepers(ledger.known(), roundFacts.present(), ledger.reporting(VoteReport::withheld))
        .map(TermDecision::of);
  }

  /** Whether a majority is counted in votes, not in nodes. Older releases count only nodes. */
  private boolean countsVotes() {
    return state.ledger().hasReportsOf(roundFacts.present())
        || state.ledger().known().anyAway(rules.all());
  }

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
    // The engine grants quorum to a minority here, so make a majority store each change.
    return Optional.of(TermDecision.of(new Keepers(view.nodes(), rules.majority())))
        .filter(_ -> rules.isMajority(withReplica()));
  }

  /**
   * Whether so many CIB managers have stopped that no term can begin. Their nodes stay in the view
   * while the engine runs there. Without this check, a round would wait forever for those CIB
   * managers, and the last node could never shut down.
   */
  private boolean isDeserted() {
    int left = withReplica().size();
    return left < view.nodes().size() && left < WriteQuorum.needed(view);
  }

  /** The nodes of the view whose CIB manager may still be running. */
  private Set<NodeName> withReplica() {
    return Sets.filter(
        view.nodes(),
        node ->
            view.members().contains(node)
                || !(roundFacts.peers().expectedDown().contains(node) || hasGivenUp(node)));
  }

  /**
   * Whether the DC assumes that the node's CIB manager has stopped. A CIB manager can run without
   * its controller. So besides the controller's absence, the DC needs a second sign: the attempt to
   * copy the CIB to the current CIB managers has failed.
   */
  private boolean hasGivenUp(NodeName node) {
    RoundFacts.Peers peers = roundFacts.peers();
    return (peers.givenUp().contains(node) || peers.fenced().contains(node))
        && peers.expectedUp().contains(node)
        && state.failedIn().isPresent()
        && state.failedIn().equals(roundFacts.replicas());
  }
}
